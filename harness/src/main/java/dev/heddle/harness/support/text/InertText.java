package dev.heddle.harness.support.text;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * A filter for text that a terminal or a CI server must only display. It replaces each character that would start a
 * command with its Unicode escape, which has the same meaning in JSON and in a schedule.
 *
 * <p>These are the control characters other than the tab and the line feed, the {@link BidiControls}, the second colon
 * of a line that starts with {@code ::}, and the bracket in {@code ##[} or {@code ##word[}. Carriage returns are
 * dropped.
 */
public final class InertText {
    private enum LineStart {
        BLANK, AFTER_COLON, OVER
    }

    private enum Marker {
        NONE, AFTER_HASH, AFTER_HASHES, IN_WORD
    }

    private LineStart lineStart = LineStart.BLANK;
    private Marker marker = Marker.NONE;

    private InertText() {}

    /** Returns a string that is safe to print. Filtering it again does not change it. */
    public static String of(String text) {
        return new InertText().filter(text);
    }

    /** Returns a stream that filters its text, even across calls. Closing it only flushes the target. */
    public static PrintStream printingTo(PrintStream target) {
        return new PrintStream(new FilteredBytes(target), true, StandardCharsets.UTF_8);
    }

    private String filter(CharSequence text) {
        StringBuilder filtered = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '\r') {
                continue;
            }
            if (startsCommand(next)) {
                filtered.append(String.format("\\u%04x", (int) next));
                advance('\\');
            } else {
                filtered.append(next);
                advance(next);
            }
        }
        return filtered.toString();
    }

    private boolean startsCommand(char next) {
        return switch (next) {
            case '\n', '\t' -> false;
            case ':' -> lineStart == LineStart.AFTER_COLON;
            case '[' -> marker == Marker.AFTER_HASHES || marker == Marker.IN_WORD;
            default -> Character.isISOControl(next) || BidiControls.includes(next);
        };
    }

    private void advance(char printed) {
        lineStart = lineStartAfter(printed);
        marker = markerAfter(printed);
    }

    private LineStart lineStartAfter(char printed) {
        if (printed == '\n') {
            return LineStart.BLANK;
        }
        if (lineStart != LineStart.BLANK) {
            return LineStart.OVER;
        }
        if (printed == ':') {
            return LineStart.AFTER_COLON;
        }
        // GitHub trims a line before it looks for a command.
        boolean isInvisible = printed == '\t' || Character.isSpaceChar(printed)
                || Character.getType(printed) == Character.FORMAT;
        return isInvisible ? LineStart.BLANK : LineStart.OVER;
    }

    private Marker markerAfter(char printed) {
        if (printed == '#') {
            boolean followsHash = marker == Marker.AFTER_HASH || marker == Marker.AFTER_HASHES;
            return followsHash ? Marker.AFTER_HASHES : Marker.AFTER_HASH;
        }
        boolean followsHashes = marker == Marker.AFTER_HASHES || marker == Marker.IN_WORD;
        return followsHashes && Character.isLetter(printed) ? Marker.IN_WORD : Marker.NONE;
    }

    /** A stream of UTF-8, in which a character may span two writes. */
    private static final class FilteredBytes extends OutputStream {
        private final PrintStream target;
        private final InertText text = new InertText();
        private final CharsetDecoder decoder =
                StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
        private ByteBuffer unfinished = ByteBuffer.allocate(0);

        FilteredBytes(PrintStream target) {
            this.target = target;
        }

        @Override
        public void write(int oneByte) {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            ByteBuffer all = ByteBuffer.allocate(unfinished.remaining() + length);
            all.put(unfinished).put(bytes, offset, length).flip();
            CharBuffer decoded = CharBuffer.allocate(all.remaining());
            decoder.decode(all, decoded, false);
            unfinished = all;
            target.print(text.filter(decoded.flip()));
        }

        @Override
        public void flush() {
            target.flush();
        }

        @Override
        public void close() {
            flush();
        }
    }
}

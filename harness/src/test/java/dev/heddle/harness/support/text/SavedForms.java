package dev.heddle.harness.support.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Random forms of a text file: those in which editors save it, and damaged ones. */
public final class SavedForms {
    private static final List<String> BLANKS = List.of(" ", "  ", "\t", " \t ", "    ");
    private static final List<String> NUMBERS =
            List.of("0", "-1", "00", "999999999", "2147483648", "9223372036854775807", "99999999999999999999", "1e999");
    private static final int MAX_COPIES = 20_000;
    private static final int MAX_REPEATED = 200_000;

    private SavedForms() {}

    /** Returns one or more spaces and tabs. */
    public static String blanks(Rng rng) {
        return rng.pick(BLANKS);
    }

    /** Returns spaces and tabs, or nothing. */
    public static String margin(Rng rng) {
        return rng.chance(0.5) ? "" : blanks(rng);
    }

    /** Returns a text with any usual line break, in any supported encoding. */
    public static byte[] encoded(String text, Rng rng) {
        String broken = text.replace("\n", rng.pick(List.of("\n", "\r\n")));
        if (rng.chance(0.25)) {
            return broken.getBytes(UTF_8);
        }
        return ("\uFEFF" + broken).getBytes(rng.pick(List.of(UTF_8, UTF_16LE, UTF_16BE)));
    }

    /** Returns the content of a file after a few random edits, some of which use the given pieces of its syntax. */
    public static byte[] damaged(String text, List<String> pieces, Rng rng) {
        String edited = text;
        for (int edits = 1 + rng.nextInt(4); edits > 0; edits--) {
            edited = edited(edited, pieces, rng);
        }
        byte[] bytes = rng.chance(0.9) ? edited.getBytes(UTF_8) : encoded(edited, rng);
        if (bytes.length > 0 && rng.chance(0.05)) {
            bytes[rng.nextInt(bytes.length)] = (byte) rng.nextInt(256);
        }
        return rng.chance(0.05) ? Arrays.copyOf(bytes, rng.nextInt(bytes.length + 1)) : bytes;
    }

    private static String edited(String text, List<String> pieces, Rng rng) {
        int start = rng.nextInt(text.length() + 1);
        int end = Math.min(text.length(), start + rng.nextInt(rng.chance(0.8) ? 6 : 60));
        String before = text.substring(0, start);
        String after = text.substring(end);
        return switch (rng.nextInt(8)) {
            case 0 -> before + after;
            case 1 -> before + rng.pick(pieces) + after;
            case 2 -> before + rng.pick(pieces) + text.substring(start);
            case 3 -> before + NastyTexts.draw(rng).replace("\0", "") + after;
            case 4 -> before + text.substring(start).replaceFirst("[0-9]+", rng.pick(NUMBERS));
            case 5 -> before + repeated(text.substring(start, end), rng) + after;
            case 6 -> before + repeated(rng.pick(pieces), rng) + text.substring(start);
            default -> withMovedLine(text, rng);
        };
    }

    /** Repeats a piece, sometimes so often that a recursive parser would overflow its stack. */
    private static String repeated(String piece, Rng rng) {
        int copies = 2 + rng.nextInt(rng.chance(0.02) ? MAX_COPIES : 4);
        return piece.repeat(Math.min(copies, MAX_REPEATED / (piece.length() + 1)));
    }

    private static String withMovedLine(String text, Rng rng) {
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        int from = rng.nextInt(lines.size());
        String line = rng.chance(0.5) ? lines.get(from) : lines.remove(from);
        lines.add(rng.nextInt(lines.size() + 1), line);
        return String.join("\n", lines);
    }
}

package dev.heddle.system.http;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** An incremental parser for the requests or responses on a connection. */
public final class HttpParser {

    private static final String LINE_END = "\r\n";

    /** The end position of a body whose bytes have not all arrived. */
    private static final int INCOMPLETE = -1;

    private static final Pattern WITHOUT_BODY = Pattern.compile("HTTP/\\S+ (1..|204|304)\\b.*");
    /** An interim response such as "100 Continue", which precedes the final response. */
    private static final Pattern INTERIM = Pattern.compile("HTTP/\\S+ 10[023]\\b.*");

    /** The bytes that are not yet part of a complete message, stored as one character each. */
    private final StringBuilder input = new StringBuilder();
    private final boolean headResponse;
    private boolean ended;

    /** @param headResponse true for responses to {@code HEAD}, which announce a body but have none */
    public HttpParser(boolean headResponse) {
        this.headResponse = headResponse;
    }

    public void add(byte[] bytes) {
        input.append(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Records that no more bytes follow, which completes a response that has no length. */
    public void end() {
        ended = true;
    }

    /** Removes and returns the next complete message, or returns null. */
    public HttpMessage next() {
        int headEnd = input.indexOf(LINE_END + LINE_END);
        if (headEnd < 0) {
            return null;
        }
        List<String> lines = input.substring(0, headEnd).lines().toList();
        Map<String, String> headers = HttpMessage.newHeaders();
        for (String line : lines.subList(1, lines.size())) {
            String[] parts = line.split(":", 2);
            headers.merge(parts[0], parts[parts.length - 1].strip(),
                    (first, second) -> first + (parts[0].equalsIgnoreCase("Set-Cookie") ? "\n" : ", ") + second);
        }
        StringBuilder body = new StringBuilder();
        int end = readBody(lines.get(0), headers, headEnd + 2 * LINE_END.length(), body);
        if (end == INCOMPLETE) {
            return null;
        }
        input.delete(0, end);
        return INTERIM.matcher(lines.get(0)).matches()
                ? next()
                : new HttpMessage(lines.get(0), headers, body.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the position after the body, or {@link #INCOMPLETE}. */
    private int readBody(String firstLine, Map<String, String> headers, int start, StringBuilder body) {
        if (headResponse || WITHOUT_BODY.matcher(firstLine).matches()) {
            return start;
        } else if (headers.containsKey(HttpMessage.TRANSFER_ENCODING)) {
            return readChunks(start, body);
        } else if (headers.containsKey(HttpMessage.CONTENT_LENGTH) || !firstLine.startsWith("HTTP/")) {
            return read(start, Integer.parseInt(headers.getOrDefault(HttpMessage.CONTENT_LENGTH, "0")), body);
        }
        return ended ? read(start, input.length() - start, body) : INCOMPLETE;
    }

    private int read(int start, int length, StringBuilder body) {
        if (start + length > input.length()) {
            return INCOMPLETE;
        }
        body.append(input, start, start + length);
        return start + length;
    }

    private int readChunks(int start, StringBuilder body) {
        int position = start;
        for (int lineEnd = input.indexOf(LINE_END, position); lineEnd >= 0;
                lineEnd = input.indexOf(LINE_END, position)) {
            int length = Integer.parseInt(input.substring(position, lineEnd).split(";")[0].strip(), 16);
            if (length == 0) {
                int trailersEnd = input.indexOf(LINE_END + LINE_END, lineEnd);
                return trailersEnd < 0 ? INCOMPLETE : trailersEnd + 2 * LINE_END.length();
            }
            int chunkEnd = read(lineEnd + LINE_END.length(), length, body);
            if (chunkEnd == INCOMPLETE) {
                return INCOMPLETE;
            }
            position = chunkEnd + LINE_END.length();
        }
        return INCOMPLETE;
    }
}

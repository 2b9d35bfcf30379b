package dev.heddle.system.http;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A request or a response.
 *
 * @param firstLine the request line or the status line
 * @param headers the values by case-insensitive name. A multi-line value represents repeated headers, as needed for
 *     {@code Set-Cookie}.
 */
public record HttpMessage(String firstLine, Map<String, String> headers, byte[] body) {

    static final String CONTENT_LENGTH = "Content-Length";
    static final String TRANSFER_ENCODING = "Transfer-Encoding";

    /** Returns an empty map for headers. */
    public static Map<String, String> newHeaders() {
        return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    }

    /**
     * Returns a message with a string as its body. The body is treated as JSON if it starts like an object or an array.
     */
    public static HttpMessage of(String firstLine, Map<String, String> headers, String body) {
        Map<String, String> all = newHeaders();
        if (!body.isEmpty()) {
            all.put("Content-Type", body.matches("(?s)[\\[{].*") ? "application/json" : "text/plain; charset=UTF-8");
        }
        all.putAll(headers);
        return new HttpMessage(firstLine, all, body.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a token of the first line by 0-based index: the method and the target, or the version and the status. */
    public String word(int index) {
        return firstLine.split(" ")[index];
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** Returns the bytes to send. */
    public byte[] bytes() {
        byte[] head = head();
        return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
    }

    /** Returns the writes that make up a response whose body has up to two chunks. */
    public List<byte[]> chunks() {
        Map<String, String> chunked = newHeaders();
        chunked.putAll(headers);
        chunked.remove(CONTENT_LENGTH);
        chunked.put(TRANSFER_ENCODING, "chunked");
        int half = body.length / 2;
        return List.of(new HttpMessage(firstLine, chunked, body).head(), half == 0 ? new byte[0] : chunk(0, half),
                chunk(half, body.length), chunk(0, 0));
    }

    private byte[] chunk(int from, int to) {
        return (Integer.toHexString(to - from) + "\r\n" + new String(body, from, to - from, StandardCharsets.ISO_8859_1)
                + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the bytes before the body, with the length of the body in a header. */
    public byte[] head() {
        StringBuilder head = new StringBuilder(firstLine).append("\r\n");
        headers.forEach((name, values) -> Stream.of(values.split("\n"))
                .forEach(value -> head.append(name).append(": ").append(value).append("\r\n")));
        if (!headers.containsKey(CONTENT_LENGTH) && !headers.containsKey(TRANSFER_ENCODING)) {
            head.append(CONTENT_LENGTH).append(": ").append(body.length).append("\r\n");
        }
        return head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }
}

package dev.heddle.api.kafka;

import dev.heddle.api.Experimental;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

/**
 * A record in a topic. Its key and value are UTF-8 strings, or null. Bytes that are not printable text appear as
 * {@code <binary>} followed by their hexadecimal digits.
 *
 * @param headers the last value of each header, in the same form
 */
@Experimental
public record KafkaRecord(String topic, int partition, long offset, String key, String value,
        Map<String, String> headers) {
    private static final String BINARY = "<binary>";

    /** Returns the text of a key or value, or null if the argument is null. */
    public static String text(byte[] bytes) {
        if (bytes == null) {
            return null;
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean printable = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
                && text.chars().noneMatch(one -> Character.isISOControl(one) && !Character.isWhitespace(one));
        return printable && !text.startsWith(BINARY) ? text : BINARY + HexFormat.of().formatHex(bytes);
    }

    /**
     * Returns the bytes of a key or value, for the application's deserializer. Returns null if the argument is null.
     */
    public static byte[] bytes(String text) {
        if (text == null) {
            return null;
        }
        return text.startsWith(BINARY)
                ? HexFormat.of().parseHex(text.substring(BINARY.length()))
                : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the value and its location, as in {@code "paid" (orders-0, offset 7)}. */
    @Override
    public String toString() {
        return clause().words();
    }

    Clause clause() {
        return Clause.of("\"%s\" (%s, offset %s)",
                Clause.subject(Excerpt.ofValue(String.valueOf(value))), topic + "-" + partition, offset);
    }
}

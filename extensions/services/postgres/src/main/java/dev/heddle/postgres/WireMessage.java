package dev.heddle.postgres;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A message in PostgreSQL's frontend/backend protocol, version 3. The methods that read a field advance the body.
 *
 * @param type the first byte, or {@link #STARTUP} for the client's initial messages, which have no type byte
 */
record WireMessage(char type, ByteBuffer body) {
    static final char STARTUP = 0;

    /** A reader that splits a stream into messages. */
    static final class MessageStream {
        private ByteBuffer rest = ByteBuffer.allocate(0);

        void add(byte[] bytes) {
            if (rest.capacity() - rest.limit() < bytes.length) {
                rest = ByteBuffer.allocate(2 * rest.remaining() + bytes.length).put(rest).flip();
            }
            int end = rest.limit();
            rest.limit(end + bytes.length).put(end, bytes);
        }

        /** Returns the next message, or null if it is incomplete or invalid. */
        WireMessage next(boolean typed) {
            int bodyStart = rest.position() + (typed ? 1 : 0) + Integer.BYTES;
            int length = bodyStart > rest.limit() ? -1 : rest.getInt(bodyStart - Integer.BYTES) - Integer.BYTES;
            if (length < 0 || length > rest.limit() - bodyStart) {
                return null;
            }
            char type = typed ? (char) rest.get() : STARTUP;
            return new WireMessage(type, rest.position(bodyStart + length).slice(bodyStart, length));
        }
    }

    /** The code and the text of an error response. */
    record ServerError(String sqlState, String message) {
        @Override
        public String toString() {
            return message + " (" + sqlState + ")";
        }
    }

    static byte[] encode(char type, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        ByteBuffer whole = ByteBuffer.allocate((type == STARTUP ? 0 : 1) + Integer.BYTES + bytes.length);
        return (type == STARTUP ? whole : whole.put((byte) type)).putInt(Integer.BYTES + bytes.length).put(bytes)
                .array();
    }

    /** Reads a null-terminated string. */
    String string() {
        int start = body.position();
        int length = 0;
        while (body.hasRemaining() && body.get() != 0) {
            length++;
        }
        return new String(body.array(), body.arrayOffset() + start, length, StandardCharsets.UTF_8);
    }

    /** Reads a count, followed by that many items. */
    <T> List<T> list(Supplier<T> item) {
        return IntStream.range(0, Short.toUnsignedInt(body.getShort())).mapToObj(i -> item.get()).toList();
    }

    /** Reads the values of a row or of parameters, with null for SQL NULL. */
    List<byte[]> values() {
        return list(() -> {
            int length = body.getInt();
            if (length < 0) {
                return null;
            }
            byte[] value = new byte[Math.min(length, body.remaining())];
            body.get(value);
            return value;
        });
    }

    /** Reads the type OIDs of a row description. */
    List<Integer> columnTypes() {
        return list(() -> {
            string();
            int type = body.position(body.position() + Integer.BYTES + Short.BYTES).getInt();
            body.position(body.position() + Short.BYTES + Integer.BYTES + Short.BYTES);
            return type;
        });
    }

    /** Reads an error response. */
    ServerError error() {
        Map<Character, String> fields = new HashMap<>();
        for (String field = string(); !field.isEmpty(); field = string()) {
            fields.put(field.charAt(0), field.substring(1));
        }
        return new ServerError(fields.getOrDefault('C', ""), fields.getOrDefault('M', ""));
    }
}

package dev.heddle.examples.register;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * A message between replicas. Each request carries the sender's start count ({@code start}) and a sequence number
 * ({@code number}). Replies echo both, so that stale replies can be ignored, even after a restart if storage is
 * durable.
 */
sealed interface RegisterMessage {
    /** A request for a replica's copy. */
    record Query(int start, int number) implements RegisterMessage {}

    /** The reply to a {@link Query}. */
    record Holding(int start, int number, int counter, String writer, String value) implements RegisterMessage {}

    /** A request for a replica to store a copy unless it has a newer one. */
    record Store(int start, int number, int counter, String writer, String value) implements RegisterMessage {}

    /** The reply to a {@link Store}. */
    record Stored(int start, int number) implements RegisterMessage {}

    /** A message with its checksum. */
    record Sealed(RegisterMessage content, long checksum) {
        static Sealed of(RegisterMessage content) {
            return new Sealed(content, checksum(content));
        }

        /** Returns true if the content matches the checksum. */
        boolean intact() {
            return checksum == checksum(content);
        }

        private static long checksum(RegisterMessage content) {
            CRC32 crc = new CRC32();
            crc.update(content.toString().getBytes(StandardCharsets.UTF_8));
            return crc.getValue();
        }
    }
}

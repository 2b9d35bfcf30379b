package dev.heddle.cases;

import java.nio.ByteBuffer;

/** The part of {@link TwoVersions} that the new release has changed. The test compiles the old one. */
final class QuoteRelease {
    record Receipt(int number, long traceId) {}

    private QuoteRelease() {}

    static Receipt receipt(int number) {
        return new Receipt(number, 42);
    }

    /** Appends a trace id, which the old release does not write. */
    static byte[] write(int number) {
        return ByteBuffer.allocate(12).putInt(number).putLong(42).array();
    }

    static int read(byte[] bytes) {
        if (Boolean.getBoolean("strict")) {
            ByteBuffer.wrap(bytes).getLong(4);
        }
        return ByteBuffer.wrap(bytes).getInt();
    }
}

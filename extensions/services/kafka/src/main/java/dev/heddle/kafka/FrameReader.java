package dev.heddle.kafka;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** A reader that splits a stream into length-prefixed frames. */
final class FrameReader {
    private final Consumer<ByteBuffer> frames;
    private ByteBuffer rest = ByteBuffer.allocate(0);

    FrameReader(Consumer<ByteBuffer> frames) {
        this.frames = frames;
    }

    void add(byte[] bytes) {
        rest = ByteBuffer.allocate(rest.remaining() + bytes.length).put(rest).put(bytes).flip();
        while (rest.remaining() >= Integer.BYTES
                && Integer.toUnsignedLong(rest.getInt(rest.position())) <= rest.remaining() - Integer.BYTES) {
            byte[] frame = new byte[rest.getInt()];
            rest.get(frame);
            frames.accept(ByteBuffer.wrap(frame));
        }
    }
}

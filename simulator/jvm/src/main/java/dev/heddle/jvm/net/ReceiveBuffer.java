package dev.heddle.jvm.net;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** The bytes that have arrived at one end of a {@link Connection}, and its receive window. */
final class ReceiveBuffer {
    /** The number of unread bytes at which a writer has to wait. */
    private static final int WINDOW_BYTES = 128 * 1024;

    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private final Runnable onRoom;
    /** The number of bytes that the peer has written and this end has not read. */
    private int unread;

    /** @param onRoom runs after each read from a full window */
    ReceiveBuffer(Runnable onRoom) {
        this.onRoom = onRoom;
    }

    /** Returns the number of bytes that the peer can write without waiting. */
    int room() {
        return Math.max(0, WINDOW_BYTES - unread);
    }

    /** Reserves room for bytes that are in flight. */
    void reserve(int bytes) {
        unread += bytes;
    }

    void add(byte[] data) {
        received.add(ByteBuffer.wrap(data));
    }

    boolean isEmpty() {
        return received.isEmpty();
    }

    int size() {
        return received.stream().mapToInt(ByteBuffer::remaining).sum();
    }

    /** Moves as many bytes as fit into the buffer, and returns the number moved. */
    int read(ByteBuffer into) {
        int before = into.position();
        while (into.hasRemaining() && !received.isEmpty()) {
            ByteBuffer next = received.element();
            int count = Math.min(into.remaining(), next.remaining());
            into.put(next.slice(next.position(), count));
            next.position(next.position() + count);
            if (!next.hasRemaining()) {
                received.remove();
            }
        }
        boolean wasFull = room() == 0;
        unread -= into.position() - before;
        assert unread >= 0 : "bytes have arrived without a reservation";
        if (wasFull) {
            onRoom.run();
        }
        return into.position() - before;
    }
}

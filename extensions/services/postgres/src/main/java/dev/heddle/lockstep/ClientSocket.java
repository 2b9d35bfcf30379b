package dev.heddle.lockstep;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;

/** The client's end of a real connection to a {@link LockstepProcess}. It buffers all bytes, and never blocks. */
public final class ClientSocket {
    /** The output size below which a write cannot fill a socket buffer. */
    private static final int SMALL_BYTES = 2048;
    private static final int CHUNK_BYTES = 16 * 1024;
    private static final int MAX_REPLY_MEBIBYTES = 128;

    private final SocketChannel channel;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private boolean ending;

    ClientSocket(Path address) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(address));
        channel.configureBlocking(false);
    }

    /** Adds bytes that the process can read in its next turn. */
    public void send(byte[] bytes) {
        if (bytes.length > 0) {
            unsent.add(ByteBuffer.wrap(bytes));
        }
    }

    /** Signals end of stream to the process once it has read all bytes. */
    public void endOutput() {
        ending = true;
    }

    /** Removes and returns the bytes that the process has written. */
    public byte[] take() {
        byte[] bytes = received.toByteArray();
        received.reset();
        return bytes;
    }

    /** Moves bytes in both directions. Returns true if that may unblock the process. */
    boolean transfer() throws RunawayException {
        int before = received.size();
        if (before >> 20 >= MAX_REPLY_MEBIBYTES) {
            throw new RunawayException("sent " + MAX_REPLY_MEBIBYTES + " MiB");
        }
        long written = 0;
        try {
            while (channel.read(chunk.clear()) > 0) {
                received.write(chunk.array(), 0, chunk.position());
            }
            written = unsent.isEmpty() ? 0 : channel.write(unsent.toArray(ByteBuffer[]::new));
            unsent.removeIf(buffer -> !buffer.hasRemaining());
            if (ending && unsent.isEmpty()) {
                channel.shutdownOutput();
            }
        } catch (IOException closed) {
            // One end has closed the connection, so the rest will never be read.
            unsent.clear();
        }
        return written > 0 || received.size() - before >= SMALL_BYTES;
    }

    /** Makes the process's writes fail, like a reset. */
    public void close() throws IOException {
        // Closing alone may not take effect immediately: a child process that another worker is launching briefly
        // shares the socket.
        try (SocketChannel closing = channel) {
            if (closing.isOpen()) {
                closing.shutdownInput().shutdownOutput();
            }
        }
    }
}

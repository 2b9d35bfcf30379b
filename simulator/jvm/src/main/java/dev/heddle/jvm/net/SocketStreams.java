package dev.heddle.jvm.net;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * The streams of a socket, each of which delegates to a single read or write method. Closing a stream closes the
 * socket.
 */
final class SocketStreams {

    private SocketStreams() {}

    abstract static class Input extends InputStream {
        private final Closeable socket;

        Input(Closeable socket) {
            this.socket = socket;
        }

        /** Reads at least one byte and returns the number of bytes, or returns -1 at the end of the stream. */
        abstract int read(ByteBuffer into) throws IOException;

        @Override
        public int read() throws IOException {
            ByteBuffer one = ByteBuffer.allocate(1);
            return read(one) < 0 ? -1 : Byte.toUnsignedInt(one.get(0));
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer into = ByteBuffer.wrap(bytes, offset, length);
            return length == 0 ? 0 : read(into);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    abstract static class Output extends OutputStream {
        private final Closeable socket;

        Output(Closeable socket) {
            this.socket = socket;
        }

        /** Writes all bytes. */
        abstract void write(ByteBuffer from) throws IOException;

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer from = ByteBuffer.wrap(bytes, offset, length);
            if (length > 0) {
                write(from);
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}

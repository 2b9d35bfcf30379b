package dev.heddle.canary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousServerSocketChannel;

/** Opens a socket that is not simulated. */
public final class OpensSocket extends Canary {
    public OpensSocket() {
        super(OpensSocket::listen);
    }

    private static Object listen() {
        try (var socket = AsynchronousServerSocketChannel.open()) {
            return socket.isOpen();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.heddle.canary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Opens a real socket. */
public final class OpensSocket extends Canary {
    public OpensSocket() {
        super(OpensSocket::listen);
    }

    private static Object listen() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

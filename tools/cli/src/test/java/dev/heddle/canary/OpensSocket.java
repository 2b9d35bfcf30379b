package dev.heddle.canary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;

/** Opens a socket that is not simulated. */
public final class OpensSocket extends Canary {
    public OpensSocket() {
        super(OpensSocket::listen);
    }

    private static Object listen() {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

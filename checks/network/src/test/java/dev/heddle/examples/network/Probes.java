package dev.heddle.examples.network;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import jdk.net.ExtendedSocketOptions;

/** Programs that report the observed behavior of the server {@code svc}. They do not depend on Heddle. */
final class Probes {
    private static final int PORT = 8080;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private Probes() {}

    static String run(String program) throws Exception {
        Security.setProperty("networkaddress.cache.ttl", "1");
        return (String) Probes.class.getDeclaredMethod(program).invoke(null);
    }

    private static Socket connect(InetAddress address) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(address, PORT), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private static Socket connect() throws IOException {
        return connect(InetAddress.getByName("svc"));
    }

    private static void send(Socket socket, String path, String headers) throws IOException {
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n" + headers + "\r\n").getBytes(ISO_8859_1));
    }

    /** Returns the result of one read, or null at the end of the stream. */
    private static String read(Socket socket) throws IOException {
        byte[] buffer = new byte[1_000];
        int count = socket.getInputStream().read(buffer);
        return count < 0 ? null : new String(buffer, 0, count, ISO_8859_1);
    }

    private static String lateness(long sinceNanos) {
        return System.nanoTime() - sinceNanos > LATE_NANOS ? ", late" : "";
    }

    /** Sends two requests over one connection, then uses a second connection to query how many took effect. */
    static String fetch() throws Exception {
        List<String> seen = new ArrayList<>();
        try (Socket socket = connect()) {
            seen.add(exchange(socket));
            Thread.sleep(2_000);
            if (Character.isDigit(seen.get(0).charAt(0))) {
                seen.add(exchange(socket));
            }
        } catch (IOException e) {
            seen.add(e.getMessage());
            Thread.sleep(2_000);
        }
        try (Socket socket = connect()) {
            send(socket, "/effects", "");
            seen.add(read(socket).split("\r\n\r\n")[1]);
        }
        return String.join("; ", seen);
    }

    private static String exchange(Socket socket) {
        long startNanos = System.nanoTime();
        StringBuilder response = new StringBuilder();
        int reads = 0;
        try {
            send(socket, "/work", "");
            for (; !response.toString().matches("(?s).*(done|later|\r\n0\r\n\r\n)"); reads++) {
                String piece = read(socket);
                if (piece == null) {
                    return "end of stream after " + response.length() + " bytes";
                }
                response.append(piece);
            }
        } catch (IOException e) {
            // The exception message for a reset depends on the JDK version and on which call fails.
            return e.getMessage().replaceFirst("Connection reset.*|Broken pipe", "reset") + " after "
                    + response.length() + " bytes";
        }
        return response.substring(9, 12)
                + (response.indexOf("chunked") > 0 ? " in chunks" : reads > 1 ? " in pieces" : "")
                + lateness(startNanos);
    }

    /** Sends a second request if the first gets no prompt response, and counts the responses in one read. */
    static String pipeline() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "/work", "");
            socket.setSoTimeout(25);
            String first;
            try {
                first = read(socket);
            } catch (SocketTimeoutException held) {
                send(socket, "/work", "");
                socket.setSoTimeout(TIMEOUT_MILLIS);
                first = read(socket);
            }
            return first.indexOf("HTTP/", 1) < 0 ? "1 response" : "2 responses";
        }
    }

    static String close() throws IOException {
        try (Socket socket = connect()) {
            send(socket, "/work", "Connection: close\r\n");
            socket.getInputStream().readAllBytes();
            return "end of stream";
        } catch (SocketTimeoutException e) {
            return e.getMessage();
        }
    }

    /** Writes more data than the send and receive buffers can hold. */
    static String upload() throws Exception {
        int length = 16 << 20;
        try (Socket socket = connect()) {
            FutureTask<String> writer = new FutureTask<>(() -> {
                send(socket, "/work", "Content-Length: " + length + "\r\n");
                socket.getOutputStream().write(new byte[length]);
                return "all written";
            });
            new Thread(writer).start();
            return writer.get(4, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return "the write blocks";
        }
    }

    static String keepAlive() {
        try (Socket socket = connect()) {
            socket.setKeepAlive(true);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 2);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 2);
            socket.setSoTimeout(8_000);
            return read(socket);
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /** Looks the server up again after the JDK's cache has expired, and connects to the first address. */
    static String lookUp() throws Exception {
        long startNanos = System.nanoTime();
        InetAddress first;
        try {
            first = InetAddress.getByName("svc");
        } catch (UnknownHostException e) {
            String failure = e.getMessage().replace("svc: ", "") + lateness(startNanos);
            Thread.sleep(3_000);
            return failure + (isKnown() ? "; found" : "; still failing");
        }
        String seen = "found" + lateness(startNanos);
        Thread.sleep(3_000);
        seen += InetAddress.getByName("svc").equals(first) ? "; same address" : "; new address";
        try {
            connect(first).close();
            return seen + "; connects";
        } catch (IOException e) {
            return seen + "; " + e.getMessage();
        }
    }

    private static boolean isKnown() {
        return !new InetSocketAddress("svc", PORT).isUnresolved();
    }

    static String ping() throws IOException {
        List<String> seen = new ArrayList<>();
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            while (seen.size() < 2) {
                socket.send(new DatagramPacket(new byte[1], 1, new InetSocketAddress("echo", PORT)));
                try {
                    socket.receive(new DatagramPacket(new byte[1], 1));
                    seen.add("answered");
                } catch (SocketTimeoutException e) {
                    seen.add(e.getMessage());
                }
            }
        }
        return String.join("; ", seen);
    }

    static void echo(InetAddress address) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(PORT, address)) {
            for (DatagramPacket packet = new DatagramPacket(new byte[1], 1);; socket.send(packet)) {
                socket.receive(packet);
            }
        }
    }
}

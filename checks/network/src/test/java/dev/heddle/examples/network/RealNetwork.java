package dev.heddle.examples.network;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs one row of observations.txt on Linux, in the network namespace that the script {@code run} creates. The faults
 * come from nftables, or from a server that misbehaves on its first connection.
 */
public final class RealNetwork {
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\ndone";

    private final String fault;
    private final AtomicInteger effects = new AtomicInteger();
    private volatile int serverAddress = 2;

    private interface Job {
        void run() throws Exception;
    }

    private RealNetwork(String fault) {
        this.fault = fault;
    }

    /** Takes the index of the row, and exits with 1 if the observation differs. */
    public static void main(String[] arguments) throws Exception {
        Observation row = Observation.all().get(Integer.parseInt(arguments[0]));
        new RealNetwork(row.realFault()).start();
        String seen = Probes.run(row.program());
        boolean same = seen.equals(row.expected());
        System.out.println((same ? "same  " : "WRONG ") + row.behavior() + ": " + seen);
        System.exit(same ? 0 : 1);
    }

    private static void after(long millis, Job job) {
        new Thread(() -> {
            try {
                Thread.sleep(millis);
                job.run();
            } catch (Exception ended) {
                // The client has closed the connection. Any other failure shows in the observation.
            }
        }).start();
    }

    private static void nft(String command) throws Exception {
        new ProcessBuilder("nft", command).inheritIO().start().waitFor();
    }

    private static void drop(String packets) throws Exception {
        nft("add rule ip faults input " + packets + " drop");
    }

    private static void heal() throws Exception {
        nft("flush chain ip faults input");
    }

    private void start() throws Exception {
        nft("add table ip faults; add chain ip faults input { type filter hook input priority 0; }");
        after(0, this::serveNames);
        after(0, () -> Probes.echo(InetAddress.getByName("127.0.0.2")));
        after(fault.equals("down") ? 1_500 : 0, this::serveHttp);
        Thread.sleep(300);
        switch (fault) {
            case "dropAll" -> {
                drop("tcp dport 8080");
                after(2_500, RealNetwork::heal);
            }
            case "dropFin" -> drop("tcp sport 8080 tcp flags & fin == fin");
            case "dropDatagram" -> {
                drop("udp dport 8080");
                after(1_000, RealNetwork::heal);
            }
            case "dropBriefly" -> {
                after(1_500, () -> drop("tcp dport 8080"));
                after(3_200, RealNetwork::heal);
            }
            case "move", "moveStale" -> after(500, () -> {
                drop("ip daddr 127.0.0.2");
                serverAddress = fault.equals("move") ? 3 : 2;
            });
            default -> {}
        }
    }

    /** Answers each query for an IPv4 address. A slow server ignores the first, so that the resolver retries. */
    private void serveNames() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.0.1", 53))) {
            for (int queries = 0;; queries++) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                ByteBuffer reply = ByteBuffer.wrap(packet.getData()).position(packet.getLength());
                boolean found = reply.getShort(packet.getLength() - 4) == 1 && !fault.equals("dnsFails");
                reply.putShort(2, (short) (fault.equals("dnsFails") ? 0x8182 : 0x8180)).put(7, (byte) (found ? 1 : 0));
                if (found) {
                    reply.putShort((short) 0xC00C).putInt(0x10001).putInt(30).putShort((short) 4)
                            .putInt(0x7F000000 + serverAddress);
                }
                packet.setLength(reply.position());
                if (!fault.equals("dnsSilent") && (queries > 0 || !fault.equals("dnsSlow"))) {
                    socket.send(packet);
                }
            }
        }
    }

    private void serveHttp() throws IOException {
        try (ServerSocket server = new ServerSocket(8080)) {
            for (String next = fault;; next = "none") {
                Socket client = server.accept();
                String own = next;
                after(0, () -> serve(client, own));
            }
        }
    }

    private void serve(Socket client, String own) throws Exception {
        client.setTcpNoDelay(true);
        if (own.equals("dropIdle")) {
            after(1_000, () -> drop("tcp sport " + client.getPort()));
        } else if (own.equals("hang")) {
            Thread.sleep(Long.MAX_VALUE);
        }
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
        for (int request = 0;; request++) {
            String head = "";
            for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                head += line + "\n";
            }
            in.skip(head.contains("Content-Length") ? Long.parseLong(head.replaceAll("(?s).*: |\n", "")) : 0);
            if (head.contains("/effects")) {
                write(client, "HTTP/1.1 200 OK\r\n\r\n" + effects + " effects");
            } else if (request == 0) {
                answerFirst(client, own);
            } else if (own.equals("closeOnReuse")) {
                client.close();
            } else {
                effects.incrementAndGet();
                write(client, own.equals("join") ? OK + OK : OK);
            }
            if (head.contains("Connection: close")) {
                client.close();
            }
        }
    }

    private void answerFirst(Socket client, String own) throws Exception {
        effects.addAndGet(own.equals("errorBefore") ? 0 : 1);
        switch (own) {
            case "join" -> {}
            case "split" -> write(client, OK.substring(0, 7), OK.substring(7));
            case "trickle" -> write(client, OK.split(""));
            case "chunks" -> write(client, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n", "2\r\ndo\r\n",
                    "2\r\nne\r\n0\r\n\r\n");
            case "delay" -> after(1_500, () -> write(client, OK));
            case "stall" -> write(client, OK.substring(0, 7));
            case "cutByClose", "cutByReset", "resetIdle" -> {
                write(client, own.equals("resetIdle") ? OK : OK.substring(0, 7), "");
                client.setSoLinger(!own.equals("cutByClose"), 0);
                client.close();
            }
            case "errorBefore", "errorAfter" -> write(client,
                    "HTTP/1.1 " + (own.equals("errorBefore") ? 429 : 503) + " \r\nContent-Length: 5\r\n\r\nlater");
            default -> write(client, OK);
        }
    }

    private static void write(Socket client, String... pieces) throws Exception {
        for (String piece : pieces) {
            client.getOutputStream().write(piece.getBytes(ISO_8859_1));
            Thread.sleep(pieces.length > 1 ? 70 : 0);
        }
    }
}

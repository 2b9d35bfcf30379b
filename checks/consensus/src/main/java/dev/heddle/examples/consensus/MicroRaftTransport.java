package dev.heddle.examples.consensus;

import dev.heddle.api.RaftReporter;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.transport.Transport;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** A transport with one connection and one queue for each peer. A message that cannot be written is lost. */
final class MicroRaftTransport implements Transport {
    private static final int PORT = 6000;

    record Member(String name) implements RaftEndpoint, Serializable {
        @Override
        public Object getId() {
            return name;
        }
    }

    private final RaftReporter raft;
    private final Map<RaftEndpoint, BlockingQueue<byte[]>> queues = new HashMap<>();

    MicroRaftTransport(RaftReporter raft) {
        this.raft = raft;
    }

    @Override
    public boolean isReachable(RaftEndpoint peer) {
        return true;
    }

    @Override
    public void send(RaftEndpoint peer, RaftMessage message) {
        if (message instanceof VoteRequest) {
            raft.sendsVote(message.getTerm(), (String) message.getSender().getId());
        } else if (message instanceof VoteResponse vote && vote.isGranted()) {
            raft.sendsVote(message.getTerm(), (String) peer.getId());
        } else if (message instanceof AppendEntriesRequest) {
            raft.sendsTerm(message.getTerm());
        }
        queues.computeIfAbsent(peer, MicroRaftTransport::startWriter).offer(JavaSerialization.write(message));
    }

    private static BlockingQueue<byte[]> startWriter(RaftEndpoint peer) {
        BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(100);
        new Thread(() -> {
            while (true) {
                try (Socket socket = new Socket()) {
                    byte[] next = queue.take();
                    socket.connect(new InetSocketAddress((String) peer.getId(), PORT), 1000);
                    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
                    while (true) {
                        out.writeInt(next.length);
                        out.write(next);
                        out.flush();
                        next = queue.take();
                    }
                } catch (IOException | InterruptedException broken) {
                    queue.clear();
                }
            }
        }, "to-" + peer.getId()).start();
        return queue;
    }

    /** Passes the messages from peers to a node. */
    static void listen(RaftNode node) throws IOException {
        ServerSocket server = new ServerSocket(PORT);
        new Thread(() -> {
            try {
                while (true) {
                    Socket socket = server.accept();
                    new Thread(() -> read(socket, node), "reader").start();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, "acceptor").start();
    }

    private static void read(Socket socket, RaftNode node) {
        try (socket; DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()))) {
            while (true) {
                node.handle((RaftMessage) JavaSerialization.read(in.readNBytes(in.readInt())));
            }
        } catch (IOException closed) {
            // The peer connects again.
        }
    }
}

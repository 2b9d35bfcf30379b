package dev.heddle.lockstep;

import dev.heddle.lockstep.ControlChannel.OrderKind;
import dev.heddle.lockstep.ControlChannel.ProcessReport;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The real processes of a server that forks one process per client. Only one of them runs at a time, so their output
 * depends only on the order of their turns. Methods that throw an {@link IOException} need the {@link RealWorld}.
 */
public final class ProcessTree implements AutoCloseable {
    /** The address for a client that appears to the server as a Unix socket connection rather than TCP. */
    public static final long LOCAL_CLIENT = 0;

    private static final int ROOT_PID = 100;
    private static final long POLL_MILLIS = 100;
    private static final int LOG_LINES = 3;
    private static final long EXIT_SECONDS = 10;

    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Selector selector = Selector.open();
    /** The live processes by virtual id, oldest first. */
    private final Map<Integer, LockstepProcess> processes = new LinkedHashMap<>();
    private final Path clientSocket;
    private final Path log;
    private final Process program;
    private final LockstepProcess root;
    private LockstepProcess snapshot;
    /** The client for which the root will fork next, or null. */
    private ClientSocket accepting;
    private Optional<BlockedOperation> refusal = Optional.empty();
    private long commits;
    private long turns;

    /**
     * Starts a server, which waits for its first turn.
     *
     * @param socketName the file in the directory on which the server will listen
     * @param seed the seed of the server's random bytes
     */
    public ProcessTree(ServerDirectory directory, List<String> words, String socketName, long seed) throws IOException {
        Path controlSocket = directory.beside("control");
        clientSocket = directory.path().resolve(socketName);
        log = directory.log;
        Files.deleteIfExists(controlSocket);
        listener.bind(UnixDomainSocketAddress.of(controlSocket)).configureBlocking(false)
                .register(selector, SelectionKey.OP_ACCEPT);
        directory.space.handOver(controlSocket);
        ProcessBuilder command = directory.command(words).redirectErrorStream(true).redirectOutput(log.toFile());
        command.environment()
                .putAll(Map.of("LOCKSTEP_SOCKET", controlSocket.toString(), "LOCKSTEP_SEED", Long.toString(seed)));
        program = command.start();
        while (selector.select(key -> {}, POLL_MILLIS) == 0) {
            if (!program.isAlive()) {
                close();
                throw new IOException(words.get(0) + " exited during startup: " + lastOutput());
            }
        }
        listener.keyFor(selector).interestOps(0);
        root = adopt(ROOT_PID, program.pid());
        processes.put(ROOT_PID, root);
    }

    private LockstepProcess adopt(long pid, long realPid) throws IOException {
        return new LockstepProcess(this, (int) pid, new ControlChannel(listener.accept(), selector, realPid));
    }

    /** Returns the live processes, oldest first. */
    public List<LockstepProcess> processes() {
        return List.copyOf(processes.values());
    }

    public boolean hasEnded() {
        return root.hasEnded();
    }

    /** Returns the number of commits so far. */
    public long commits() {
        return commits;
    }

    /** Returns the number of turns so far, excluding snapshot turns. */
    public long turns() {
        return turns;
    }

    /** Returns the first operation that was blocked in any process since the last call. */
    public Optional<BlockedOperation> takeRefusal() {
        Optional<BlockedOperation> first = refusal;
        refusal = Optional.empty();
        return first;
    }

    /** Returns the last lines that the server has printed. */
    public String lastOutput() throws IOException {
        List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    }

    /** Runs the processes that serve no client, until all of them are blocked. */
    public void runBackground(long nowMicros) throws IOException {
        for (LockstepProcess next = nextInBackground(); next != null; next = nextInBackground()) {
            next.run(nowMicros);
        }
    }

    private LockstepProcess nextInBackground() {
        return processes.values().stream().filter(process -> process.runnable && process.client == null).findFirst()
                .orElse(null);
    }

    /**
     * Connects a client. Returns the process that serves it, or empty if the server accepts no more clients.
     *
     * @param address {@link #LOCAL_CLIENT}, or an address in the format described at {@code accept} in {@code
     *     lockstep.c}
     */
    public Optional<LockstepProcess> connect(long address, long nowMicros) throws IOException {
        ClientSocket client;
        try {
            client = openClient();
        } catch (SocketException refused) {
            return Optional.empty();
        }
        accepting = client;
        root.control.send(OrderKind.ACCEPT, address);
        root.run(nowMicros);
        if (accepting != null) {
            accepting.close();
            accepting = null;
        }
        return processes.values().stream().filter(process -> process.client == client).findFirst();
    }

    private ClientSocket openClient() throws IOException {
        if (Files.isSymbolicLink(clientSocket)) {
            throw DirectoryHandle.unexpectedLink(clientSocket);
        }
        return new ClientSocket(clientSocket);
    }

    /**
     * Connects a local client to a copy-on-write snapshot of the whole server. Nothing that the returned process does
     * affects the others. It exits before the next turn of another process, and before the next snapshot.
     */
    public LockstepProcess connectToSnapshot() throws IOException {
        discardSnapshot();
        root.control.send(OrderKind.SNAPSHOT, 0);
        ProcessReport forked = root.control.receive();
        snapshot = adopt(forked.first(), forked.second());
        snapshot.client = openClient();
        snapshot.control.send(OrderKind.ACCEPT, LOCAL_CLIENT);
        return snapshot;
    }

    private void discardSnapshot() throws IOException {
        if (snapshot != null) {
            root.control.send(OrderKind.DISCARD, 0);
            snapshot.close();
            snapshot = null;
        }
    }

    /** Sends {@code SIGINT} to the root, which handles it in its next turn. */
    public void interrupt() {
        root.control.send(OrderKind.INTERRUPT, 0);
        root.runnable = true;
    }

    void beforeTurn(LockstepProcess process) throws IOException {
        if (process != snapshot) {
            discardSnapshot();
            turns++;
        }
    }

    void forked(LockstepProcess parent, ProcessReport report) throws IOException {
        LockstepProcess child = adopt(report.first(), report.second());
        child.options.putAll(parent.options);
        child.client = accepting;
        accepting = null;
        processes.put(child.pid(), child);
    }

    void refused(BlockedOperation operation) {
        refusal = refusal.or(() -> Optional.of(operation));
    }

    void signaled(int pid) {
        Optional.ofNullable(processes.get(pid)).ifPresent(process -> process.runnable = true);
    }

    /** Counts a commit. The library reports most commits automatically. */
    public void committed() {
        commits++;
    }

    void ended(LockstepProcess process) throws IOException {
        process.close();
        boolean wasListed = processes.remove(process.pid(), process);
        if (wasListed && process != root) {
            root.control.send(OrderKind.REAP, process.control.realPid);
            root.runnable = true;
        }
    }

    /** Kills all processes, and waits until they are gone. Data written to files is preserved. */
    @Override
    public void close() throws IOException {
        discardSnapshot();
        for (LockstepProcess process : processes()) {
            process.close();
        }
        processes.clear();
        listener.close();
        selector.close();
        program.getOutputStream().close();
        try {
            // The root process exits on its own, unless it is stuck in its turn.
            if (!program.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
                program.descendants().forEach(ProcessHandle::destroyForcibly);
                program.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

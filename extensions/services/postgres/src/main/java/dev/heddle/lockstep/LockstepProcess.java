package dev.heddle.lockstep;

import dev.heddle.jvm.net.Connection;
import dev.heddle.lockstep.ControlChannel.OrderKind;
import dev.heddle.lockstep.ControlChannel.ProcessReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** One real process in a {@link ProcessTree}. It runs only within {@link #run}. Times are microseconds since 1970. */
public final class LockstepProcess {
    public static final long NEVER = Long.MAX_VALUE;

    private static final int TCP_KEEPIDLE = 4;
    private static final int TCP_KEEPINTVL = 5;
    private static final int TCP_KEEPCNT = 6;
    private static final int TCP_USER_TIMEOUT = 18;

    final ControlChannel control;
    /** The TCP options of the client's socket, by option number. The initial values are the Linux defaults. */
    final Map<Integer, Integer> options = new HashMap<>(Map.of(TCP_KEEPIDLE, 7200, TCP_KEEPINTVL, 75, TCP_KEEPCNT, 9));
    /** The client's socket, or null unless the process serves a client. */
    ClientSocket client;
    /** True if the process is new, or has a signal to handle. */
    boolean runnable = true;

    private final ProcessTree tree;
    private final int pid;
    private long timeoutMicros = NEVER;
    private long alarmMicros = NEVER;
    private boolean committing;
    private boolean ended;
    private BlockedOperation refusal;

    LockstepProcess(ProcessTree tree, int pid, ControlChannel control) {
        this.tree = tree;
        this.pid = pid;
        this.control = control;
    }

    /** Returns the virtual process id, which is the only one that the server sees. */
    public int pid() {
        return pid;
    }

    public ClientSocket client() {
        return client;
    }

    public boolean hasEnded() {
        return ended;
    }

    /** Returns true if the process has stopped just before a commit. It resumes on its next turn. */
    public boolean isCommitting() {
        return committing;
    }

    /** Returns the time at which the current wait ends, or {@link #NEVER}. */
    public long timeoutMicros() {
        return timeoutMicros;
    }

    /** Returns the time at which the wait ends or an alarm fires, or {@link #NEVER}. */
    long deadlineMicros() {
        return Math.min(timeoutMicros, alarmMicros);
    }

    /** Returns the operation that was blocked in the last turn. */
    public Optional<BlockedOperation> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** Applies the process's socket options to the simulated connection. */
    void configure(Connection connection) {
        connection.retransmission()
                .keepAlive(options.get(TCP_KEEPIDLE), options.get(TCP_KEEPINTVL), options.get(TCP_KEEPCNT));
        connection.retransmission().userTimeout(options.getOrDefault(TCP_USER_TIMEOUT, 0));
    }

    /**
     * Lets the process run until it blocks or exits. Its clock is frozen while it runs.
     *
     * @throws RunawayException if it does neither
     */
    public void run(long nowMicros) throws IOException {
        tree.beforeTurn(this);
        runnable = false;
        committing = false;
        refusal = null;
        transfer();
        do {
            control.send(OrderKind.RUN, nowMicros);
            boolean running = true;
            while (running) {
                running = handle(control.receive());
            }
        } while (transfer() && !ended && !committing);
        if (ended) {
            tree.ended(this);
        }
    }

    private boolean transfer() throws RunawayException {
        return client != null && client.transfer();
    }

    /** Returns false if the report ends the turn. */
    private boolean handle(ProcessReport report) throws IOException {
        switch (report.kind()) {
            case FORKED -> tree.forked(this, report);
            case SIGNALED -> tree.signaled((int) report.first());
            case TCP_OPTION -> options.put((int) report.first(), (int) report.second());
            case REFUSED -> {
                refusal = BlockedOperation.values()[(int) report.first()];
                tree.refused(refusal);
            }
            case COMMITTING -> committing = true;
            case COMMITTED -> tree.committed();
            case ENDED -> ended = true;
            case BLOCKED -> {
                timeoutMicros = report.first();
                alarmMicros = report.second();
                return false;
            }
        }
        return !ended;
    }

    void close() throws IOException {
        ended = true;
        control.close();
        if (client != null) {
            client.close();
        }
    }
}

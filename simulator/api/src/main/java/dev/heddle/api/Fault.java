package dev.heddle.api;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A fault that a system may have to {@linkplain Scenario#tolerates tolerate}. docs/reference/faults.md has the
 * details.
 */
public enum Fault {
    /**
     * A node crashes, and restarts later. With {@code weight(EventKind.RECOVER, 0)}, it stays down until the
     * {@linkplain Scenario#recoversWithin recovery phase}.
     */
    CRASH,
    /** Several nodes crash at the same moment. Needs {@link #CRASH}. */
    OUTAGE,
    /** A node is asked to shut down, as if by {@code SIGTERM}, and restarts. Needs processes. */
    SHUTDOWN,
    /**
     * The nodes restart with a new version one after another, and sometimes roll back to the old one, unless
     * {@code weight(EventKind.ROLL_BACK, 0)} is set. {@link ProcessScenario#upgradesFrom} enables this fault.
     */
    UPGRADE,
    /** A node freezes for up to a minute, as in a long garbage collection. Needs simulated time. */
    PAUSE,
    /** The system starts without some nodes, which are added later. */
    SCALE_OUT,
    /** Links between nodes are cut, one way or both, and healed later. */
    PARTITION,
    /** A link is cut permanently. A majority of the nodes stays connected. */
    SEVER,
    /** A connection is reset, which loses the messages in flight. Idle TCP connections can also be reset. */
    RESET,
    /** One message is delayed by up to a minute. Needs simulated time. */
    DELAY,
    /** One message is lost. Real connections do not do this; see {@link #RESET}. */
    DROP,
    /** One message arrives twice, as on the {@code udp} network. */
    DUPLICATE,
    /** One message is corrupted; see {@link Scenario#corruptions}. */
    CORRUPT,
    /** An actor throws an exception instead of handling a message. */
    EXCEPTION,
    /**
     * An operation on a file or a {@code Disk} fails, the disk is full, or a crash tears the last record of a {@code
     * Disk}. A failed write to a file may store a prefix of its bytes, and a failed sync may drop the unsynced data.
     */
    STORAGE,
    /** A node's wall clock jumps, or its clocks and timers drift; see {@link Scenario#maxClockSkew}. */
    SKEW,
    /** A call to a {@link Service} or to the journal fails, perhaps after it has taken effect. */
    SERVICE,
    /** A call to a {@link Service} or to the journal is delayed by up to a minute, but succeeds. */
    SLOW_SERVICE,
    /**
     * PostgreSQL rejects new connections for up to a minute, because other clients have used up the connection limit.
     */
    TOO_MANY_CONNECTIONS,
    /** A peer accepts a request and never responds, stops reading, or stops in the middle of a reply. */
    HANG,
    /**
     * A connection permanently drops all packets, and neither end is notified: a connection attempt gets no response, a
     * close is lost, or a middlebox forgets an idle connection. New connections work.
     */
    HALF_OPEN,
    /** An {@code HttpService} responds with 429 or 503, before or after the request has taken effect. */
    HTTP_ERROR,
    /** A node gets a new IP address after a restart. Needs {@link #CRASH} or {@link #SHUTDOWN}. */
    NEW_ADDRESS,
    /** For up to a minute, a node's DNS lookups fail, are slow, or return stale addresses. */
    DNS,
    /**
     * An {@link #UPGRADE} adds a node before it takes one away, as Kubernetes does: the last node starts only when the
     * upgrade begins, with the new version. Give the scenario one node more than you have in production.
     */
    SURGE,
    /**
     * For up to a minute, a thread that syncs one of a node's files is blocked, while the node's other threads run.
     * Needs simulated time.
     */
    SLOW_DISK,
    /** A crashed node restarts with an empty disk. Needs {@link #CRASH}; see {@link Scenario#atMost}. */
    DISK_LOSS;

    /** The usual faults of a replicated system. */
    public static final Set<Fault> REPLICATED =
            Collections.unmodifiableSet(EnumSet.of(CRASH, OUTAGE, PARTITION, PAUSE, RESET, HALF_OPEN, SLOW_DISK));

    /** Returns the faults that every distributed system should tolerate on the network that the user has chosen. */
    public static Fault[] common(Setup setup) {
        Set<FaultKind> common = Faults.of(setup.isUdp() ? NetworkKind.UDP : NetworkKind.FIFO);
        return Stream.of(values()).filter(one -> common.contains(Faults.named(one.toString()))).toArray(Fault[]::new);
    }

    /** Returns the command-line name, such as {@code scale-out}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

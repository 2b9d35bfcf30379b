package dev.heddle.api;

import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A fault that a system may have to {@linkplain Scenario#tolerates tolerate}. docs/faults.md has the details. */
public enum Fault {
    /**
     * A node crashes, and restarts later. With {@code weight(EventKind.RECOVER, 0)}, it stays down until the
     * {@linkplain Scenario#recoversWithin recovery phase}.
     */
    CRASH,
    /** Several nodes crash at the same moment. Needs {@link #CRASH}. */
    OUTAGE,
    /** A node is asked to shut down, as by {@code SIGTERM}, and restarts. Needs processes. */
    SHUTDOWN,
    /**
     * The nodes restart with a new version one after another, and sometimes with the old one again, unless
     * {@code weight(EventKind.ROLL_BACK, 0)} is set. {@link ProcessScenario#upgradesFrom} switches it on.
     */
    UPGRADE,
    /** A node does nothing for up to a minute, as in a long garbage collection. Needs simulated time. */
    PAUSE,
    /** The system starts without some nodes, which are added later. */
    SCALE_OUT,
    /** Links between nodes are cut, one way or both, and healed later. */
    PARTITION,
    /** A link is cut for good. A majority of the nodes stays connected. */
    SEVER,
    /** A connection is reset, which loses the messages in flight. A TCP connection may also be idle. */
    RESET,
    /** One message takes up to a minute longer. Needs simulated time. */
    DELAY,
    /** One message is lost. Real connections do not do this; see {@link #RESET}. */
    DROP,
    /** One message arrives twice, as on the network {@code udp}. */
    DUPLICATE,
    /** One message is changed; see {@link Scenario#corruptions}. */
    CORRUPT,
    /** An actor throws an exception instead of handling a message. */
    EXCEPTION,
    /**
     * An operation on a file or a {@code Disk} fails, the disk is full, or a crash tears the last record of a {@code
     * Disk}.
     */
    STORAGE,
    /** A node's clocks jump; see {@link Scenario#maxClockSkew}. */
    SKEW,
    /** A call to a {@link Service} or to the journal fails, perhaps after it has taken effect. */
    SERVICE,
    /** A call to a {@link Service} or to the journal takes up to a minute longer, and succeeds. */
    SLOW_SERVICE,
    /** PostgreSQL rejects new connections for up to a minute, because other clients have taken all of them. */
    TOO_MANY_CONNECTIONS,
    /** A peer accepts a request and never answers, stops reading, or stops in the middle of a reply. */
    HANG,
    /**
     * A connection loses all packets for good, and neither end is told: a connect is never answered, a close is lost,
     * or a middlebox forgets an idle connection. New connections work.
     */
    HALF_OPEN,
    /** An {@code HttpService} answers 429 or 503, before or after the request has taken effect. */
    HTTP_ERROR,
    /** A node has a new IP address after a restart. Needs {@link #CRASH} or {@link #SHUTDOWN}. */
    NEW_ADDRESS,
    /** For up to a minute, a node's DNS lookups fail, are slow, or return former addresses. */
    DNS;

    /** Returns the faults that every distributed system should tolerate on the network that the user has chosen. */
    public static Fault[] common(Setup setup) {
        Set<FaultKind> common = Faults.of(setup.isUdp() ? NetworkKind.UDP : NetworkKind.FIFO);
        return Stream.of(values()).filter(one -> common.contains(Faults.named(one.toString()))).toArray(Fault[]::new);
    }

    /** Returns the name on the command line, such as {@code scale-out}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

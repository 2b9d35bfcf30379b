package dev.heddle.harness.world.host;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node as a network host: its address changes and the state of its name server. */
public final class NetworkHost {
    /** The start time of a DNS failure that still waits for a lookup. */
    private static final long NOT_BEGUN = -1;

    /** The ways in which a name server fails. */
    public enum DnsFailure {
        FAILS, SLOW, STALE, TIMEOUT
    }

    /** The times at which the host got a new address. */
    private final List<Long> moveNanos = new ArrayList<>();
    private boolean willMove;
    private @Nullable DnsFailure dnsFailure;
    private long dnsNanos;
    /** The simulated time of the first lookup that hit the failure, or -1. */
    private long dnsSinceNanos;
    private boolean process;
    private boolean lookedUp;
    private boolean lostContact;
    private boolean madeContact;
    private long connects;
    private long peerContacts;

    public void wipe() {
        moveNanos.clear();
        willMove = false;
        dnsFailure = null;
        lookedUp = false;
    }

    /** Called when the node starts. */
    public void started(long nowNanos) {
        if (willMove) {
            moveNanos.add(nowNanos);
        }
        willMove = false;
        lostContact = false;
        madeContact = false;
    }

    /**
     * Records that the node runs as a process; this applies to all executions. Actors in a shared system have no
     * address.
     */
    public void markAsProcess() {
        process = true;
    }

    public boolean isProcess() {
        return process;
    }

    /** Gives the host a new address at its next start. */
    public void moveAtNextStart() {
        willMove = true;
    }

    public boolean willMove() {
        return willMove;
    }

    /** Returns the number of times the host's address has changed. */
    public int moves() {
        return moveNanos.size();
    }

    /** Returns the value that {@link #moves} had at the given simulated time. */
    public int movesAt(long nanos) {
        return (int) moveNanos.stream().filter(moved -> moved <= nanos).count();
    }

    /**
     * Breaks the name server for a period that starts with the host's next lookup, because lookups are so rare
     * that a failure at a random time would seldom hit one.
     */
    public void breakDns(DnsFailure failure, long nanos) {
        dnsFailure = failure;
        dnsNanos = nanos;
        dnsSinceNanos = NOT_BEGUN;
    }

    public void repairDns() {
        dnsFailure = null;
    }

    /** Records that the host queries its name server. Returns the failure of that lookup, or null. */
    public @Nullable DnsFailure looksUp(long nowNanos) {
        lookedUp = true;
        madeContact = true;
        if (dnsSinceNanos == NOT_BEGUN) {
            dnsSinceNanos = nowNanos;
        }
        DnsFailure failure = nowNanos - dnsSinceNanos < dnsNanos ? dnsFailure : null;
        lostContact |= failure != null;
        return failure;
    }

    /** Returns the simulated end time of the last DNS failure that affected a lookup, or 0. */
    public long dnsFailsUntilNanos() {
        return dnsFailure == null || dnsSinceNanos == NOT_BEGUN ? 0 : dnsSinceNanos + dnsNanos;
    }

    public boolean hasLookedUp() {
        return lookedUp;
    }

    /** Records that the host has opened or accepted a connection. */
    public void makeContact() {
        madeContact = true;
        connects++;
    }

    /** Returns a counter that increases whenever the host {@linkplain #makeContact opens or accepts a connection}. */
    public long connects() {
        return connects;
    }

    /** Records that a peer has accepted a connection or sent bytes, or that the host has sent a datagram to a node. */
    public void reachPeer() {
        peerContacts++;
    }

    /** Returns a counter that increases whenever the host {@linkplain #reachPeer reaches a peer}. */
    public long peerContacts() {
        return peerContacts;
    }

    /** Records that a fault has broken or stalled one of the host's connections. */
    public void loseContact() {
        lostContact = true;
    }

    /** Returns true if a fault has disrupted a connection or a lookup since the node's last start. */
    public boolean hasLostContact() {
        return lostContact && madeContact;
    }
}

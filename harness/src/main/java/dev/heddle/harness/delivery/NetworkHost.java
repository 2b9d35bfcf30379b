package dev.heddle.harness.delivery;

import java.util.ArrayList;
import java.util.List;

/** A node as a host of the network: the changes of its address, and the state of its name server. */
public final class NetworkHost {
    /** The ways in which a name server fails. */
    public enum DnsFailure {
        FAILS, SLOW, STALE
    }

    /** The times at which the host got a new address. */
    private final List<Long> moveNanos = new ArrayList<>();
    private boolean willMove;
    private DnsFailure dnsFailure;
    private long dnsUntilNanos;
    private boolean hasSockets;
    private boolean lookedUp;
    private boolean lostContact;
    private boolean madeContact;

    NetworkHost() {}

    void wipe() {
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

    /** Records that the node runs a process, in all executions. Actors of a shared system have no address. */
    public void markAsProcess() {
        hasSockets = true;
    }

    public boolean isProcess() {
        return hasSockets;
    }

    /** Gives the host a new address at its next start. */
    public void moveAtNextStart() {
        willMove = true;
    }

    public boolean willMove() {
        return willMove;
    }

    /** Returns the number of times that the host has got a new address. */
    public int moves() {
        return moveNanos.size();
    }

    /** Returns the value that {@link #moves} had at a virtual time. */
    public int movesAt(long nanos) {
        return (int) moveNanos.stream().filter(moved -> moved <= nanos).count();
    }

    /** @param failure null to repair the name server */
    public void breakDns(DnsFailure failure, long untilNanos) {
        dnsFailure = failure;
        dnsUntilNanos = untilNanos;
    }

    /** Records that the host asks its name server. Returns the failure of that lookup, or null. */
    public DnsFailure looksUp(long nowNanos) {
        lookedUp = true;
        madeContact = true;
        DnsFailure failure = nowNanos < dnsUntilNanos ? dnsFailure : null;
        lostContact |= failure != null;
        return failure;
    }

    public boolean hasLookedUp() {
        return lookedUp;
    }

    /** Records that the host opens a connection. */
    public void makeContact() {
        madeContact = true;
    }

    /** Records that a fault has broken or stalled one of the host's connections. */
    public void loseContact() {
        lostContact = true;
    }

    /** Returns true if a fault has disturbed a connection or a lookup since the node's last start. */
    public boolean hasLostContact() {
        return lostContact && madeContact;
    }
}

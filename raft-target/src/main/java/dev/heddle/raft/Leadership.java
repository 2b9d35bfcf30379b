package dev.heddle.raft;

import dev.heddle.raft.quorum.Rounds;
import java.util.ArrayList;
import java.util.List;

/**
 * The state of a leader beyond Figure 2, discarded when the leadership ends; immutable.
 *
 * @param rounds the leader's heartbeat rounds
 * @param reads the unanswered reads, oldest first
 * @param transferTo the server to which leadership is being transferred, or null
 * @param timeoutNowSent true if the leader has sent {@link TimeoutNow} in this term
 * @param heard the servers that have replied since the last quorum check, as a bit mask
 * @param catchUp the new servers that are being brought up to date, or null
 */
record Leadership(Rounds rounds, List<Read> reads, String transferTo, boolean timeoutNowSent, long heard,
        CatchUp catchUp) {

    static final Leadership NONE = new Leadership(Rounds.NONE, List.of(), null, false, 0, null);

    /**
     * A client's read.
     *
     * @param requestId the number that identifies the request
     * @param round the heartbeat round that must confirm the read, 0 while the read waits for a committed entry from
     *     the leader's term
     */
    record Read(long requestId, long round) {}

    /** Returns the heartbeat round to include in AppendEntries, or 0 if no read or lease needs confirmation. */
    long tag(boolean leases) {
        return leases || !reads.isEmpty() ? rounds.current() : 0;
    }

    Leadership withRounds(Rounds rounds) {
        return rounds == this.rounds ? this : new Leadership(rounds, reads, transferTo, timeoutNowSent, heard, catchUp);
    }

    Leadership withReads(List<Read> reads) {
        return reads == this.reads ? this : new Leadership(rounds, reads, transferTo, timeoutNowSent, heard, catchUp);
    }

    Leadership with(Read read) {
        List<Read> more = new ArrayList<>(reads.size() + 1);
        more.addAll(reads);
        more.add(read);
        return withReads(List.copyOf(more));
    }

    Leadership transferringTo(String server) {
        return new Leadership(rounds, reads, server, timeoutNowSent, heard, catchUp);
    }

    Leadership afterTimeoutNow() {
        return timeoutNowSent ? this : new Leadership(rounds, reads, transferTo, true, heard, catchUp);
    }

    Leadership withHeard(long heard) {
        return heard == this.heard ? this : new Leadership(rounds, reads, transferTo, timeoutNowSent, heard, catchUp);
    }

    /** Returns the servers that receive entries but are not members yet, as a bit mask. */
    long learners() {
        return catchUp == null ? 0 : catchUp.learners();
    }

    Leadership withCatchUp(CatchUp catchUp) {
        return new Leadership(rounds, reads, transferTo, timeoutNowSent, heard, catchUp);
    }
}

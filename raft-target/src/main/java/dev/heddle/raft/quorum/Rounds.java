package dev.heddle.raft.quorum;

import java.util.Arrays;

/**
 * A leader's numbered heartbeat rounds: the latest round that each server acknowledged, and the start times of
 * recent rounds (thesis §6.4, §6.4.1). Immutable.
 */
public final class Rounds {

    /** The number of rounds whose start times are kept. Replies to older rounds do not renew a lease. */
    private static final int REMEMBERED = 32;
    public static final Rounds NONE = new Rounds(0, new long[0], new long[0]);

    private final long current;
    private final long[] answered;
    private final long[] startNanos;

    private Rounds(long current, long[] answered, long[] startNanos) {
        this.current = current;
        this.answered = answered;
        this.startNanos = startNanos;
    }

    public static Rounds of(int servers) {
        return new Rounds(0, new long[servers], new long[REMEMBERED]);
    }

    /** Returns the latest round, or 0 before the first. */
    public long current() {
        return current;
    }

    /** Starts the next round. */
    public Rounds next(long nowNanos) {
        long[] begun = startNanos.clone();
        begun[(int) ((current + 1) % REMEMBERED)] = nowNanos;
        return new Rounds(current + 1, answered, begun);
    }

    /** Records a server's reply to a round, which proves that it still followed this leader after the round began. */
    public Rounds answered(int server, long round) {
        if (round <= answered[server]) {
            return this;
        }
        long[] changed = answered.clone();
        changed[server] = round;
        return new Rounds(current, changed, startNanos);
    }

    /** Returns the latest round that a server acknowledged, or 0 for none. */
    public long answeredBy(int server) {
        return answered[server];
    }

    /** Returns the latest round that each server acknowledged, by position, with the current round for the leader. */
    public long[] allAnswered(int leader) {
        long[] all = answered.clone();
        all[leader] = current;
        return all;
    }

    /** Returns true if the start time of this round is still known. */
    public boolean remembers(long round) {
        return round > 0 && round > current - REMEMBERED;
    }

    public long startNanos(long round) {
        return startNanos[(int) (round % REMEMBERED)];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Rounds that && current == that.current
                && Arrays.equals(answered, that.answered) && Arrays.equals(startNanos, that.startNanos);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(current) + Arrays.hashCode(answered);
    }

    @Override
    public String toString() {
        return current + Arrays.toString(answered);
    }
}

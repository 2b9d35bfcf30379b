package dev.heddle.raft.config;

import java.time.Duration;

/**
 * The timeouts and intervals of a server. Each election timeout is drawn at random from its range, which prevents
 * repeated split votes (§5.2). The intervals should be much shorter (§5.6).
 *
 * @param electionMin the shortest election timeout
 * @param electionMax the longest election timeout
 * @param heartbeat the interval between a leader's heartbeats
 * @param retry the interval between retries of an unanswered RPC
 */
public record RaftTiming(Duration electionMin, Duration electionMax, Duration heartbeat, Duration retry) {

    public RaftTiming {
        if (electionMin.isNegative() || electionMin.isZero() || electionMax.compareTo(electionMin) < 0) {
            throw new IllegalArgumentException(
                    "election timeouts must satisfy 0 < min <= max, but got " + electionMin + " to " + electionMax);
        }
        if (heartbeat.isNegative() || heartbeat.isZero() || retry.isNegative() || retry.isZero()) {
            throw new IllegalArgumentException(
                    "intervals must be positive: heartbeat " + heartbeat + ", retry " + retry);
        }
    }

    /** Returns election timeouts of 150 to 300 ms as in the paper (§5.2), and 50 ms for heartbeats and retries. */
    public static RaftTiming standard() {
        return new RaftTiming(Duration.ofMillis(150), Duration.ofMillis(300), Duration.ofMillis(50),
                Duration.ofMillis(50));
    }
}

package dev.heddle.harness.invariant;

/**
 * A fact that an adapter has reported about one member of a Raft.
 *
 * @param node the index of the member
 * @param incarnation the number of times that the member had started
 * @param number the term or the index
 * @param value the entry, the candidate or the list of members; otherwise an empty string
 */
public record RaftReport(int node, int incarnation, Kind kind, long number, Object value) {
    /** The kinds of fact. The API's {@code RaftReporter} has a method for each. */
    public enum Kind {
        LEADS, APPLIED, RESTORED, HAS_TERM, SENDS_TERM, SENDS_VOTE, HAS_MEMBERS
    }
}

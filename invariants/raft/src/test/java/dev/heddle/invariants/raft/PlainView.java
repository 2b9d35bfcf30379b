package dev.heddle.invariants.raft;

import java.util.Set;
import java.util.function.BiConsumer;

/**
 * An immutable view, for tests and for scenarios that copy their servers' states.
 *
 * <p>Built from {@link #follower} or {@link #leader} and the {@code with} methods.
 *
 * @param term see {@link RaftView#term()}, and so on for the others
 */
public record PlainView(
        long term,
        String votedFor,
        boolean leader,
        long commitIndex,
        long lastApplied,
        RaftLog log,
        Object incarnation,
        Set<String> members,
        Object stateMachine) implements RaftView {

    /** Returns a follower that has committed nothing. */
    public static PlainView follower(long term, RaftLog log) {
        return new PlainView(term, null, false, 0, 0, log, "1", null, null);
    }

    /** Returns a leader that has committed nothing. */
    public static PlainView leader(long term, RaftLog log) {
        return new PlainView(term, null, true, 0, 0, log, "1", null, null);
    }

    /** Returns a copy that has committed and applied the entries up to the index. */
    public PlainView withCommitIndex(long index) {
        return new PlainView(term, votedFor, leader, index, index, log, incarnation, members, stateMachine);
    }

    public PlainView withLog(RaftLog other) {
        return new PlainView(
                term, votedFor, leader, commitIndex, lastApplied, other, incarnation, members, stateMachine);
    }

    /** Returns a copy with other volatile state. */
    public PlainView withIncarnation(Object other) {
        return new PlainView(term, votedFor, leader, commitIndex, lastApplied, log, other, members, stateMachine);
    }

    public PlainView withVotedFor(String candidate) {
        return new PlainView(
                term, candidate, leader, commitIndex, lastApplied, log, incarnation, members, stateMachine);
    }

    public PlainView withMembers(Set<String> others) {
        return new PlainView(
                term, votedFor, leader, commitIndex, lastApplied, log, incarnation, others, stateMachine);
    }

    public PlainView withStateMachine(Object contents) {
        return new PlainView(term, votedFor, leader, commitIndex, lastApplied, log, incarnation, members, contents);
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        field.accept("term", term);
        field.accept("votedFor", votedFor);
        field.accept("leader", leader);
        field.accept("commitIndex", commitIndex);
        field.accept("lastApplied", lastApplied);
        field.accept("log", log);
    }
}

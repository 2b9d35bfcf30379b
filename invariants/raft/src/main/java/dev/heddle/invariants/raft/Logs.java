package dev.heddle.invariants.raft;

import dev.heddle.invariants.Text;
import java.util.Objects;

/** Log comparisons shared by several invariants. */
final class Logs {
    private Logs() {}

    /** Returns true if both logs hold the same entry at an index that is present in both. */
    static boolean sameEntry(RaftLog a, RaftLog b, long index) {
        return a.termAt(index) == b.termAt(index) && sameCommand(a, b, index);
    }

    /** Returns true if both logs hold the same command at an index that is present in both. */
    static boolean sameCommand(RaftLog a, RaftLog b, long index) {
        return Objects.equals(a.commandAt(index), b.commandAt(index));
    }

    /** Returns the first index at which {@code now} may differ from {@code before}, which may be null. */
    static long firstChanged(RaftLog now, RaftLog before) {
        long first = now.firstIndex();
        return before == null || first < before.firstIndex() ? first : Math.max(first, now.commonPrefix(before) + 1);
    }

    /** Returns the last index in the log that the server knows to be committed. */
    static long committedEnd(RaftView view, RaftLog log) {
        return Math.min(Math.max(view.commitIndex(), view.lastApplied()), log.lastIndex());
    }

    /** Returns the text of an entry: its term and command, as in {@code 3:append w7}. */
    static String text(RaftLog log, long index) {
        return text(log.termAt(index), log.commandAt(index));
    }

    static String text(long term, Object command) {
        return term + ":" + Text.line(String.valueOf(command));
    }
}

package dev.heddle.invariants.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * All entries that were in any log at any point in an execution. For each index and term, it stores the command and
 * the term of the previous entry, each with the nodes that held it.
 */
final class EntryHistory {
    /** A value at an index and term, with the nodes that held it, earliest first. */
    private record Claim(Object value, Set<Integer> holders) {}

    /** The command of the entry at an index and term or, if {@code command} is false, the term before that entry. */
    private record Subject(long index, long term, boolean command) {}

    /** A conflicting value and the node that held it. */
    record Other(int node, boolean command, Object value) {}

    /** The claims about each subject, newest first. */
    private final Map<Subject, List<Claim>> claims = new HashMap<>();

    /**
     * Adds an entry of a node's log.
     *
     * @param termBefore the term of the previous entry, or {@link RaftLog#UNKNOWN_TERM} if the log lacks it
     * @return a conflicting value that another node held at this index in this term, or null
     */
    Other add(int node, long index, long term, Object command, long termBefore) {
        Other conflict = claim(new Subject(index, term, true), node, command);
        return conflict != null || termBefore == RaftLog.UNKNOWN_TERM
                ? conflict : claim(new Subject(index, term, false), node, termBefore);
    }

    /** Returns another node's claim to a different value. If there is none, records this claim and returns null. */
    private Other claim(Subject subject, int node, Object value) {
        List<Claim> known = claims.computeIfAbsent(subject, _ -> new ArrayList<>());
        Claim same = null;
        for (Claim claim : known) {
            if (Objects.equals(claim.value, value)) {
                same = claim;
                continue;
            }
            for (int holder : claim.holders) {
                if (holder != node) {
                    return new Other(holder, subject.command, claim.value);
                }
            }
        }
        if (same == null) {
            same = new Claim(value, new LinkedHashSet<>());
            known.add(0, same);
        }
        same.holders.add(node);
        return null;
    }
}

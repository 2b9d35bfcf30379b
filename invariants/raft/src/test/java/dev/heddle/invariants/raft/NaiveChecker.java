package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.NodeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** A literal implementation of the properties in Figure 3, checked over all states of an execution. */
final class NaiveChecker {
    private record Seat(int node, long term) {}

    private record Commit(long term, Object command, long seenIn) {}

    /** Stands for the unknown command of a snapshot's last entry. */
    private static final Object ANY = new Object();

    /** The views of all nodes after each step; null for a node that is down. */
    private final List<PlainView[]> history = new ArrayList<>();

    void add(NodeView[] views) {
        history.add(Arrays.copyOf(views, views.length, PlainView[].class));
    }

    /** Returns the 0-based index of the first step that violates the invariant, or -1. */
    int firstBreak(String invariant) {
        return switch (invariant) {
            case "election-safety" -> electionSafety();
            case "leader-append-only" -> leaderAppendOnly();
            case "log-matching" -> logMatching();
            case "leader-completeness" -> leaderCompleteness();
            case "state-machine-safety" -> stateMachineSafety();
            case "commit-index" -> commitIndex();
            default -> throw new IllegalArgumentException(invariant);
        };
    }

    private int electionSafety() {
        Map<Long, Integer> leaders = new HashMap<>();
        for (int step = 0; step < history.size(); step++) {
            PlainView[] views = history.get(step);
            for (int node = 0; node < views.length; node++) {
                if (views[node] != null && views[node].leader()) {
                    Integer known = leaders.putIfAbsent(views[node].term(), node);
                    if (known != null && known != node) {
                        return step;
                    }
                }
            }
        }
        return -1;
    }

    private int leaderAppendOnly() {
        for (int step = 1; step < history.size(); step++) {
            for (int node = 0; node < history.get(step).length; node++) {
                PlainView before = history.get(step - 1)[node];
                PlainView now = history.get(step)[node];
                if (before != null && now != null && before.leader() && now.leader() && before.term() == now.term()
                        && !contains(now.log(), before.log())) {
                    return step;
                }
            }
        }
        return -1;
    }

    private static boolean contains(RaftLog now, RaftLog before) {
        for (long i = Math.max(now.firstIndex(), before.firstIndex()); i <= before.lastIndex(); i++) {
            if (i > now.lastIndex() || !same(now, before, i)) {
                return false;
            }
        }
        return true;
    }

    /** Compares the logs of every pair of nodes at every pair of steps. */
    private int logMatching() {
        List<Set<RaftLog>> ever = new ArrayList<>();
        for (int step = 0; step < history.size(); step++) {
            for (int node = 0; node < history.get(step).length; node++) {
                if (ever.size() == node) {
                    ever.add(new LinkedHashSet<>());
                }
                PlainView view = history.get(step)[node];
                if (view != null && ever.get(node).add(view.log()) && !matchesAllOfOthers(view.log(), node, ever)) {
                    return step;
                }
            }
        }
        return -1;
    }

    private static boolean matchesAllOfOthers(RaftLog log, int node, List<Set<RaftLog>> ever) {
        for (int other = 0; other < ever.size(); other++) {
            if (other != node && !ever.get(other).stream().allMatch(theirs -> matching(log, theirs))) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if the logs agree below the last index at which their terms are equal. */
    private static boolean matching(RaftLog a, RaftLog b) {
        long first = Math.max(a.firstIndex(), b.firstIndex());
        if (first <= Math.min(a.lastIndex(), b.lastIndex()) && a.termAt(first) == b.termAt(first)
                && termBefore(a, first) != termBefore(b, first)
                && Math.min(termBefore(a, first), termBefore(b, first)) != RaftLog.UNKNOWN_TERM) {
            return false;
        }
        long i = Math.min(a.lastIndex(), b.lastIndex());
        while (i >= first && a.termAt(i) != b.termAt(i)) {
            i--;
        }
        while (i >= first && same(a, b, i)) {
            i--;
        }
        return i < first;
    }

    private static long termBefore(RaftLog log, long i) {
        return i > log.firstIndex() ? log.termAt(i - 1) : log.termBefore();
    }

    private int leaderCompleteness() {
        Map<Long, Commit> committed = new TreeMap<>();
        Map<Seat, RaftLog> leaders = new HashMap<>();
        for (int step = 0; step < history.size(); step++) {
            PlainView[] views = history.get(step);
            for (int node = 0; node < views.length; node++) {
                PlainView view = views[node];
                if (view != null && compactedTerm(view) >= 0) {
                    committed.putIfAbsent(
                            view.log().firstIndex() - 1, new Commit(compactedTerm(view), ANY, view.term()));
                }
                for (long i = view == null ? 1 : view.log().firstIndex(); view != null && i <= covered(view); i++) {
                    long term = view.log().termAt(i);
                    Object command = view.log().commandAt(i);
                    committed.merge(i, new Commit(term, command, view.term()),
                            (known, now) -> known.command() == ANY && known.term() == term
                                    ? new Commit(term, command, known.seenIn())
                                    : known);
                }
                if (view != null && view.leader()) {
                    leaders.put(new Seat(node, view.term()), view.log());
                }
            }
            if (leaders.entrySet().stream().anyMatch(l -> committed.entrySet().stream().anyMatch(
                    c -> c.getValue().seenIn() < l.getKey().term() && lacks(l.getValue(), c.getKey(), c.getValue())))) {
                return step;
            }
        }
        return -1;
    }

    private static boolean lacks(RaftLog log, long i, Commit entry) {
        return i > log.lastIndex() || i >= log.firstIndex()
                && (log.termAt(i) != entry.term()
                        || entry.command() != ANY && !Objects.equals(log.commandAt(i), entry.command()));
    }

    /** Returns the term of the last compacted entry, or -1 if there is none or it is unknown. */
    private static long compactedTerm(PlainView view) {
        return view.log().firstIndex() > 1 ? view.log().termBefore() : RaftLog.UNKNOWN_TERM;
    }

    private int stateMachineSafety() {
        Map<Long, PlainLog.Entry> committed = new HashMap<>();
        for (int step = 0; step < history.size(); step++) {
            for (PlainView view : history.get(step)) {
                if (view != null && compactedTerm(view) >= 0) {
                    PlainLog.Entry last = new PlainLog.Entry(compactedTerm(view), ANY);
                    if (committed.computeIfAbsent(view.log().firstIndex() - 1, k -> last).term() != last.term()) {
                        return step;
                    }
                }
                for (long i = view == null ? 1 : view.log().firstIndex(); view != null && i <= covered(view); i++) {
                    PlainLog.Entry entry = new PlainLog.Entry(view.log().termAt(i), view.log().commandAt(i));
                    PlainLog.Entry known = committed.merge(i, entry,
                            (before, now) -> before.command() == ANY && before.term() == now.term() ? now : before);
                    if (!known.equals(entry)) {
                        return step;
                    }
                }
            }
        }
        return -1;
    }

    private int commitIndex() {
        for (int step = 0; step < history.size(); step++) {
            for (int node = 0; node < history.get(step).length; node++) {
                PlainView now = history.get(step)[node];
                PlainView before = step == 0 ? null : history.get(step - 1)[node];
                if (now != null && (now.commitIndex() > now.log().lastIndex() || before != null
                        && before.incarnation() == now.incarnation() && before.commitIndex() > now.commitIndex())) {
                    return step;
                }
            }
        }
        return -1;
    }

    private static long covered(PlainView view) {
        return Math.min(Math.max(view.commitIndex(), view.lastApplied()), view.log().lastIndex());
    }

    private static boolean same(RaftLog a, RaftLog b, long i) {
        return a.termAt(i) == b.termAt(i) && Objects.equals(a.commandAt(i), b.commandAt(i));
    }
}

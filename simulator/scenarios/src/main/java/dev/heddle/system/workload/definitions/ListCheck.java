package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The linearizability or sequential consistency of one append-only list. All reads must be prefixes of the longest one,
 * which therefore orders the appends. An append that no read has seen comes last. That order must agree with real time,
 * either among all operations or within each session.
 */
final class ListCheck implements ReplyCheck {
    private final KeyHistory history;
    private final Origins origins;
    private final boolean isPerSession;
    private final Map<Integer, List<Invocation>> readsByLength = new HashMap<>();
    private List<Integer> longest = List.of();

    private ListCheck(KeyHistory history, boolean isPerSession) {
        this.history = history;
        this.isPerSession = isPerSession;
        origins = new Origins(history);
    }

    static ReplyCheck inRealTime(KeyHistory history) {
        return new ListCheck(history, false);
    }

    static ReplyCheck inSessions(KeyHistory history) {
        return new ListCheck(history, true);
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.isWrite()) {
            int value = replied.operation().value();
            if (!longest.contains(value)) {
                // The reads so far began before this reply, so they may lack the value.
                return Optional.empty();
            }
            // Only the reply tells to which session the append belongs.
            return origins.check(value, longestRead())
                    .or(() -> isPerSession ? checkOrder(longestRead()) : Optional.empty());
        }
        if (!replied.hasSucceeded()) {
            return Optional.empty();
        }
        return origins.checkAll(replied).or(() -> origins.checkRepetitions(replied)).or(() -> addRead(replied))
                .or(() -> checkOrder(replied));
    }

    private Optional<Anomaly> addRead(Invocation read) {
        List<Integer> values = read.values().stream().distinct().toList();
        for (int i = 0; i < Math.min(values.size(), longest.size()); i++) {
            if (!values.get(i).equals(longest.get(i))) {
                return Anomaly.of(
                        "%s has " + values.get(i) + " at position " + (i + 1) + ", where %s had " + longest.get(i),
                        read, longestRead(), origins.writerOf(longest.get(i)), origins.writerOf(values.get(i)));
            }
        }
        if (values.size() > longest.size()) {
            longest = values;
        }
        readsByLength.computeIfAbsent(values.size(), length -> new ArrayList<>()).add(read);
        return Optional.empty();
    }

    /** Returns the first read that has returned the longest list, which must not be empty. */
    private Invocation longestRead() {
        return readsOfLength(longest.size(), _ -> true).getFirst();
    }

    private Optional<Anomaly> checkOrder(Invocation read) {
        if (!isPerSession) {
            return checkRealTime(read, _ -> true);
        }
        List<Invocation> sessions = new ArrayList<>();
        for (Invocation one : history.operations()) {
            if (one.hasSucceeded() && sessions.stream().noneMatch(one::sharesSessionWith)) {
                sessions.add(one);
            }
        }
        return sessions.stream().flatMap(
                first -> checkRealTime(read, one -> one.hasSucceeded() && first.sharesSessionWith(one)).stream())
                .findFirst();
    }

    /** @param counts selects the operations whose order must agree with real time */
    private Optional<Anomaly> checkRealTime(Invocation read, Predicate<Invocation> counts) {
        VersionChain chain = new VersionChain();
        chain.add(Optional.empty(), readsOfLength(0, counts));
        for (int length = 1; length <= longest.size(); length++) {
            chain.add(Optional.of(origins.writerOf(longest.get(length - 1))).filter(counts),
                    readsOfLength(length, counts));
        }
        Set<Integer> seen = Set.copyOf(longest);
        return chain.lastToBegin().flatMap(latest -> history.operations().stream().filter(counts)
                .filter(one -> one.isWrite() && !seen.contains(one.operation().value()) && one.precedes(latest))
                .findFirst().flatMap(append -> VersionChain.outOfOrder(append,
                        append.precedes(read) && counts.test(read) ? read : latest)))
                .or(chain::checkRealTime);
    }

    private List<Invocation> readsOfLength(int length, Predicate<Invocation> counts) {
        return readsByLength.getOrDefault(length, List.of()).stream().filter(counts).toList();
    }
}

package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The linearizability of a counter that only grows.
 *
 * <p>The counter reaches a value after each read of a lower one has begun, and before each read of that or a higher one
 * has returned. Each value needs an increment that overlaps this window. The windows are ordered, so it is best to give
 * each the increment that succeeds first (Glover, Naval Res. Logist. Q. 1967).
 */
final class CounterCheck implements ReplyCheck {
    private static final String COUNT = "count";

    private final KeyHistory history;
    private final NavigableMap<Long, List<Invocation>> readsByCount = new TreeMap<>();

    CounterCheck(KeyHistory history) {
        this.history = history;
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.isRead() && replied.hasSucceeded()) {
            long count = Numbers.of(replied, COUNT);
            if (count < 0) {
                return Anomaly.of("%s is negative", replied);
            }
            readsByCount.computeIfAbsent(count, _ -> new ArrayList<>()).add(replied);
            return checkOrder(replied, count).or(this::checkIncrements);
        }
        // A success excludes no order, because the reads so far began before it.
        return !replied.isRead() && replied.hasFailed() ? checkIncrements() : Optional.empty();
    }

    private Optional<Anomaly> checkOrder(Invocation read, long count) {
        return readsByCount.tailMap(count, false).values().stream().flatMap(List::stream)
                .filter(higher -> higher.precedes(read)).findFirst()
                .flatMap(higher -> VersionChain.outOfOrder(higher, read));
    }

    private Optional<Anomaly> checkIncrements() {
        Unused unused = new Unused(history);
        Map<Long, Invocation> deadlines = firstToReturnFromEachCount();
        long reached = 0;
        for (Map.Entry<Long, List<Invocation>> reads : readsByCount.entrySet()) {
            Invocation deadline = Objects.requireNonNull(deadlines.get(reads.getKey()));
            unused.admitUntil(deadline.succeededAt());
            if (!unused.take(reads.getKey() - reached)) {
                return Anomaly.of("%s is higher than the increments that can have taken effect by then", deadline);
            }
            reached = reads.getKey();
            Invocation latest = Collections.max(reads.getValue(), Comparator.comparingInt(Invocation::beganAt));
            unused.admitUntil(latest.beganAt());
            Optional<Invocation> missed = unused.firstToSucceed().filter(one -> one.precedes(latest));
            if (missed.isPresent()) {
                return Anomaly.of("%s is too low to include all increments up to %s, which were acknowledged before"
                        + " it began", latest, missed.get());
            }
        }
        return Optional.empty();
    }

    /** Returns, for each count, the first read to return that count or a higher one. */
    private Map<Long, Invocation> firstToReturnFromEachCount() {
        Map<Long, Invocation> first = new HashMap<>();
        Comparator<Invocation> bySuccess = Comparator.comparingInt(Invocation::succeededAt);
        List<Invocation> ofHigher = List.of();
        for (Map.Entry<Long, List<Invocation>> reads : readsByCount.descendingMap().entrySet()) {
            Invocation earliest = Stream.concat(ofHigher.stream(), reads.getValue().stream()).min(bySuccess)
                    .orElseThrow();
            first.put(reads.getKey(), earliest);
            ofHigher = List.of(earliest);
        }
        return first;
    }

    /** The increments that have begun, and that no value has needed yet. */
    private static final class Unused {
        private final Deque<Invocation> later = new ArrayDeque<>();
        private final Queue<Invocation> increments =
                new PriorityQueue<>(Comparator.comparingInt(Invocation::succeededAt));
        /** True if a duplicated request may take effect any number of times. */
        private boolean isUnlimited;

        Unused(KeyHistory history) {
            history.operations().stream().filter(one -> !one.isRead() && !one.hasFailed()).forEach(later::add);
        }

        void admitUntil(int position) {
            while (!later.isEmpty() && later.element().beganAt() < position) {
                isUnlimited |= later.element().isDuplicated();
                increments.add(later.remove());
            }
        }

        /** Returns false if there are too few. */
        boolean take(long count) {
            boolean suffices = isUnlimited || count <= increments.size();
            for (long left = Math.min(count, increments.size()); left > 0; left--) {
                increments.remove();
            }
            return suffices;
        }

        Optional<Invocation> firstToSucceed() {
            return Optional.ofNullable(increments.peek());
        }
    }
}

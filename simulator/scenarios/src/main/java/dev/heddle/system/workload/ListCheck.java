package dev.heddle.system.workload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The linearizability of one append-only list. All reads must be prefixes of the longest one, which therefore orders
 * the appends. An append that no read has seen comes last. That order must agree with real time.
 */
final class ListCheck implements KeyCheck {
    private final WorkloadHistory history;
    private final int key;
    private final Map<Integer, List<Invocation>> readsByLength = new HashMap<>();
    private List<Integer> longest = List.of();
    private Invocation longestRead;

    ListCheck(WorkloadHistory history, int key) {
        this.history = history;
        this.key = key;
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (replied.isWrite()) {
            // The reads so far began before this reply, so they may lack the value.
            int value = replied.operation.value();
            return longest.contains(value) ? history.checkOrigin(value, longestRead) : Optional.empty();
        }
        if (!replied.hasSucceeded()) {
            return Optional.empty();
        }
        return history.checkOrigins(replied).or(() -> addRead(replied)).or(() -> checkRealTime(replied));
    }

    private Optional<Anomaly> addRead(Invocation read) {
        List<Integer> values = new ArrayList<>();
        Set<Integer> seen = new HashSet<>();
        for (int value : read.values()) {
            if (seen.add(value)) {
                values.add(value);
            } else if (!writerOf(value).isDuplicated) {
                return Anomaly.of("%s has the value of %s twice", read, writerOf(value));
            }
        }
        for (int i = 0; i < Math.min(values.size(), longest.size()); i++) {
            if (!values.get(i).equals(longest.get(i))) {
                return Anomaly.of("%s has " + values.get(i) + " at position " + (i + 1) + ", where %s had "
                        + longest.get(i), read, longestRead, writerOf(longest.get(i)), writerOf(values.get(i)));
            }
        }
        if (values.size() > longest.size()) {
            longest = values;
            longestRead = read;
        }
        readsByLength.computeIfAbsent(values.size(), length -> new ArrayList<>()).add(read);
        return Optional.empty();
    }

    private Optional<Anomaly> checkRealTime(Invocation read) {
        VersionChain chain = new VersionChain();
        chain.add(Optional.empty(), readsOfLength(0));
        for (int length = 1; length <= longest.size(); length++) {
            chain.add(Optional.of(writerOf(longest.get(length - 1))), readsOfLength(length));
        }
        Invocation latest = chain.lastToBegin().orElse(read);
        Set<Integer> seen = Set.copyOf(longest);
        Optional<Invocation> missed = history.on(key).stream()
                .filter(one -> one.isWrite() && !seen.contains(one.operation.value()) && one.precedes(latest))
                .findFirst();
        return missed.flatMap(append -> VersionChain.outOfOrder(append, append.precedes(read) ? read : latest))
                .or(chain::checkRealTime);
    }

    private List<Invocation> readsOfLength(int length) {
        return readsByLength.getOrDefault(length, List.of());
    }

    private Invocation writerOf(int value) {
        return history.writerOf(value, key).orElseThrow();
    }
}

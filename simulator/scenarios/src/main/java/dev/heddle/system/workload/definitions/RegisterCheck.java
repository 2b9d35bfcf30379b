package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.WorkloadDefinition.ReplyCheck;
import dev.heddle.harness.world.error.HookError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The linearizability of one register with unique values (Gibbons and Korach, SIAM J. Comput. 1997).
 *
 * <p>A write, the compare-and-sets that build on it and their reads form a chain, which nothing can interrupt. The
 * history is linearizable if each chain agrees with real time, and no two chains must both precede the other. A write
 * with an unknown outcome counts only if its value was seen.
 */
final class RegisterCheck implements ReplyCheck {
    static final String COMPARE_AND_SET = "compare-and-set";
    private static final int INITIAL = 0;

    private final KeyHistory history;
    private final Origins origins;
    private final Map<Integer, List<Invocation>> readsByValue = new HashMap<>();
    /** The values that the register is known to have held. */
    private final SortedSet<Integer> held = new TreeSet<>();
    /** For each such value, an operation that shows it. */
    private final Map<Integer, Invocation> witnesses = new HashMap<>();
    /** The compare-and-set that has replaced a value. */
    private final Map<Integer, Invocation> successors = new HashMap<>();

    /** The first and the last moment that a chain must include. */
    private record Span(Invocation firstToSucceed, Invocation lastToBegin) {}

    RegisterCheck(KeyHistory history) {
        this.history = history;
        origins = new Origins(history);
    }

    /** Returns the value that the latest successful operation has stored or read. */
    static int lastSeen(KeyHistory history) {
        return history.operations().stream()
                .filter(one -> one.hasSucceeded() && (one.isWrite() || one.values().size() == 1))
                .max(Comparator.comparingInt(Invocation::succeededAt))
                .map(one -> one.isWrite() ? one.operation().value() : Math.max(0, one.values().getFirst()))
                .orElse(INITIAL);
    }

    @Override
    public Optional<Anomaly> afterReply(Invocation replied) {
        if (!replied.hasSucceeded()) {
            int value = replied.operation().value();
            return Optional.ofNullable(witnesses.get(value)).flatMap(witness -> origins.check(value, witness));
        }
        if (replied.isRead() && replied.values().size() != 1) {
            throw HookError.wrong("the workload", "has a read with " + replied.values().size()
                    + " values; return Result.ok(value) with an int, and 0 if nothing was written");
        }
        int value = replied.isRead() ? replied.values().get(0) : replied.operation().value();
        if (replied.isRead()) {
            readsByValue.computeIfAbsent(value, first -> new ArrayList<>()).add(replied);
        }
        return addHeld(value, replied).or(this::checkRealTime);
    }

    /** Records that the register has held a value, and so all values that it was built on. */
    private Optional<Anomaly> addHeld(int newest, Invocation observer) {
        Set<Integer> added = new HashSet<>();
        Invocation witness = observer;
        int value = newest;
        while (value != INITIAL && !held.contains(value)) {
            Optional<Anomaly> invented = origins.check(value, witness);
            if (invented.isPresent()) {
                return invented;
            }
            held.add(value);
            added.add(value);
            witnesses.put(value, witness);
            witness = origins.writerOf(value);
            if (!isConditional(witness)) {
                return Optional.empty();
            }
            value = witness.operation().expected();
            Invocation rival = successors.put(value, witness);
            boolean mayRecur = history.writerOf(value).filter(write -> write.isDuplicated()).isPresent();
            if (rival != null && !mayRecur) {
                return Anomaly.of("%s and %s have both replaced the same value", rival, witness, observer);
            }
        }
        return added.contains(value)
                ? Anomaly.of("%s has replaced a value that depends on its own", witness, observer)
                : Optional.empty();
    }

    private Optional<Anomaly> checkRealTime() {
        // A write that takes effect twice no longer identifies one version, so its chain is left out.
        VersionChain initial = hasDuplicate(INITIAL) ? new VersionChain() : chainFrom(INITIAL);
        List<VersionChain> others = held.stream().filter(value -> !isConditional(origins.writerOf(value)))
                .filter(value -> !hasDuplicate(value)).map(this::chainFrom).toList();
        Optional<Anomaly> anomaly = initial.checkRealTime();
        List<Span> spans = new ArrayList<>();
        for (VersionChain chain : others) {
            anomaly = anomaly.or(chain::checkRealTime);
            spans.add(new Span(chain.firstToSucceed().orElseThrow(), chain.lastToBegin().orElseThrow()));
        }
        return anomaly.or(() -> initial.lastToBegin().flatMap(last -> checkAllFollow(last, spans)))
                .or(() -> checkPairs(spans));
    }

    private static Optional<Anomaly> checkAllFollow(Invocation ofInitialChain, List<Span> spans) {
        return spans.stream().filter(span -> span.firstToSucceed.precedes(ofInitialChain)).findFirst()
                .flatMap(span -> VersionChain.outOfOrder(span.firstToSucceed, ofInitialChain));
    }

    private static Optional<Anomaly> checkPairs(List<Span> spans) {
        for (Span one : spans) {
            // Of two chains that conflict, at least one lasts from a reply to a later request.
            if (!one.firstToSucceed.precedes(one.lastToBegin)) {
                continue;
            }
            for (Span other : spans) {
                if (other != one && one.firstToSucceed.precedes(other.lastToBegin)
                        && other.firstToSucceed.precedes(one.lastToBegin)) {
                    return Anomaly.of("%s sees a value that was overwritten: %s had returned before it began, and %s"
                            + " before %s", one.lastToBegin, other.firstToSucceed, one.firstToSucceed,
                            other.lastToBegin);
                }
            }
        }
        return Optional.empty();
    }

    private boolean hasDuplicate(int first) {
        Stream<Invocation> replacements =
                Stream.iterate(successors.get(first), Objects::nonNull, one -> successors.get(one.operation().value()));
        return Stream.concat(history.writerOf(first).stream(), replacements).anyMatch(one -> one.isDuplicated());
    }

    private VersionChain chainFrom(int first) {
        VersionChain chain = new VersionChain();
        chain.add(history.writerOf(first), readsByValue.getOrDefault(first, List.of()));
        for (Invocation next = successors.get(first); next != null; next = successors.get(next.operation().value())) {
            chain.add(Optional.of(next), readsByValue.getOrDefault(next.operation().value(), List.of()));
        }
        return chain;
    }

    private static boolean isConditional(Invocation write) {
        return write.operation().type().equals(COMPARE_AND_SET);
    }
}

package dev.heddle.system.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Result;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.system.workload.RandomHistory.Call;
import dev.heddle.system.workload.RandomHistory.Server;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The checks of the workloads against a search of all orders, after each event of generated histories. */
class BruteForceTest {
    enum Subject {
        SEQUENTIAL_LIST, READ_YOUR_WRITES_LIST, LOCK, SEMAPHORE, LEASED_LOCK, UNIQUE_IDS, COUNTER, LOG
    }

    /** @param isLegal the specification */
    private record Case(ClientWorkload workload, String property, Server server, Predicate<List<Call>> isLegal) {}

    private static Case caseOf(Subject subject) {
        return switch (subject) {
            case SEQUENTIAL_LIST -> new Case(ClientWorkload.sequentialList(), "sequential-consistency",
                    new LaggingList(), BruteForceTest::isSequential);
            case READ_YOUR_WRITES_LIST -> new Case(ClientWorkload.readYourWritesList(), "read-your-writes",
                    new LaggingList(), BruteForceTest::readsOwnWrites);
            case LOCK -> new Case(ClientWorkload.lock(), "mutual-exclusion", new Permits(1),
                    calls -> excludes(calls, _ -> 1) && hasGrowingTokens(calls));
            case SEMAPHORE -> new Case(ClientWorkload.semaphore(2), "mutual-exclusion", new Permits(2),
                    calls -> excludes(calls, moment -> 2 + createdPermits(calls, moment)) && hasGrowingTokens(calls));
            case LEASED_LOCK -> new Case(ClientWorkload.leasedLock(), "fencing", new Permits(Integer.MAX_VALUE),
                    BruteForceTest::hasGrowingTokens);
            case UNIQUE_IDS -> new Case(ClientWorkload.uniqueIds(), "unique-ids", new Counter("next-id", "next-id"),
                    calls -> hasOrder(calls.stream().filter(Call::hasSucceeded).toList(), (_, _) -> false,
                            (before, call) -> before.stream().noneMatch(one -> one.number() == call.number())));
            case COUNTER -> new Case(ClientWorkload.counter(), "linearizability", new Counter("increment", "read"),
                    calls -> hasOrder(calls, Call::precedes, (before, call) -> !call.is("read") || !call.hasSucceeded()
                            || call.number() == before.stream().filter(one -> one.is("increment")).count()));
            case LOG -> new Case(ClientWorkload.log(), "log-offsets", new Log(), BruteForceTest::isLog);
        };
    }

    @ParameterizedTest
    @EnumSource
    void bothGiveTheSameVerdict(Subject subject) {
        assertAgreement(subject, 200);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void bothAgreeOnManyHistories(Subject subject) {
        assertAgreement(subject, 2_000);
    }

    private static void assertAgreement(Subject subject, int histories) {
        int violations = 0;
        for (int seed = 0; seed < histories; seed++) {
            boolean isDamaged = seed % 2 == 1;
            Case one = caseOf(subject);
            ScriptedWorkload checked = new ScriptedWorkload(one.workload, one.property);
            RandomHistory history = new RandomHistory(checked, one.server, seed, isDamaged);
            boolean isLegal = true;
            while (isLegal && history.advance()) {
                isLegal = one.isLegal.test(history.calls);
                assertEquals(isLegal, checked.violation().isEmpty(), () -> history.calls + " " + checked.violation());
            }
            assertTrue(isDamaged || isLegal, history.calls::toString);
            violations += isLegal ? 0 : 1;
        }
        assertTrue(violations > histories / 20, violations + " violations");
    }

    // ---- the specifications ----

    /**
     * Returns true if the successful operations, and any of those with an unknown outcome, have a legal order.
     *
     * @param fits returns true if an operation may follow the given ones
     */
    private static boolean hasOrder(
            List<Call> calls, BiPredicate<Call, Call> precedes, BiPredicate<List<Call>, Call> fits) {
        return canContinue(List.of(), calls.stream().filter(call -> !call.hasFailed()).toList(), precedes, fits);
    }

    private static boolean canContinue(
            List<Call> before, List<Call> left, BiPredicate<Call, Call> precedes, BiPredicate<List<Call>, Call> fits) {
        return left.stream().noneMatch(Call::hasSucceeded) || left.stream()
                .filter(next -> left.stream().noneMatch(other -> precedes.test(other, next)) && fits.test(before, next))
                .anyMatch(next -> canContinue(Stream.concat(before.stream(), Stream.of(next)).toList(),
                        left.stream().filter(other -> other != next).toList(), precedes, fits));
    }

    private static List<Integer> appended(List<Call> calls) {
        return calls.stream().filter(call -> call.is("append")).map(Call::argument).toList();
    }

    private static boolean isSequential(List<Call> calls) {
        return hasOrder(calls, (one, other) -> one.node == other.node && other.hasSucceeded() && one.precedes(other),
                (before, call) -> !call.is("read") || !call.hasSucceeded()
                        || call.result.values().equals(appended(before)));
    }

    private static boolean readsOwnWrites(List<Call> calls) {
        List<Integer> possible = appended(calls.stream().filter(call -> !call.hasFailed()).toList());
        return calls.stream().filter(call -> call.is("read") && call.hasSucceeded()).allMatch(read -> {
            List<Integer> values = read.result.values();
            List<Call> own = calls.stream().filter(one -> one.node == read.node && one.precedes(read)).toList();
            return possible.containsAll(values) && values.containsAll(appended(own))
                    && Set.copyOf(values).size() == values.size();
        });
    }

    private static boolean hasGrowingTokens(List<Call> calls) {
        return hasOrder(calls.stream().filter(call -> call.is("acquire") && call.hasSucceeded()).toList(),
                Call::precedes, (before, call) -> before.isEmpty() || before.getLast().number() < call.number());
    }

    /** Tries each moment. A permit is held from its acquire to its first release. */
    private static boolean excludes(List<Call> calls, IntUnaryOperator permits) {
        return IntStream.range(0, 2 * calls.size()).allMatch(moment -> calls.stream()
                .filter(call -> call.is("acquire") && call.hasSucceeded() && call.repliedAt <= moment)
                .map(acquire -> calls.stream()
                        .filter(one -> one.is("release") && one.argument() == acquire.argument()).toList())
                .filter(releases -> releases.stream().allMatch(release -> moment < release.beganAt))
                .count() <= permits.applyAsInt(moment));
    }

    /** Counts the releases up to a moment that repeat another, unless one of them had failed by then. */
    private static int createdPermits(List<Call> calls, int moment) {
        List<Integer> released = calls.stream().filter(call -> call.is("release") && call.beganAt <= moment)
                .filter(call -> !call.hasFailed() || call.repliedAt > lastSuccessBy(calls, moment)).map(Call::argument)
                .toList();
        return released.size() - Set.copyOf(released).size();
    }

    private static int lastSuccessBy(List<Call> calls, int moment) {
        return calls.stream().filter(call -> call.is("acquire") && call.hasSucceeded() && call.repliedAt <= moment)
                .mapToInt(call -> call.repliedAt).max().orElse(0);
    }

    private static boolean isLog(List<Call> calls) {
        Map<Integer, Long> offsets = new HashMap<>();
        for (Call call : calls.stream().filter(Call::hasSucceeded).toList()) {
            List<Integer> values = call.is("append") ? List.of(call.argument()) : call.result.values();
            IntStream.range(0, values.size()).forEach(i -> offsets.put(values.get(i), call.result.numbers().get(i)));
        }
        return hasOrder(calls, Call::precedes, (before, call) -> {
            List<Integer> log = appended(before);
            if (call.is("append")) {
                Long offset = offsets.get(call.argument());
                return offset != null && (!call.hasSucceeded() || offset == call.number())
                        && (log.isEmpty() || offsets.get(log.getLast()) < offset);
            }
            List<Integer> polled = log.stream().filter(value -> offsets.get(value) >= call.argument())
                    .limit(call.result.values().size()).toList();
            return polled.equals(call.result.values())
                    && polled.stream().map(offsets::get).toList().equals(call.result.numbers());
        });
    }

    // ---- the correct systems ----

    private static final class LaggingList implements Server {
        private final List<Integer> values = new ArrayList<>();
        private final int[] seen = new int[2];

        @Override
        public String draw(int value, Rng rng) {
            return rng.chance(0.5) ? "read" : "append " + value;
        }

        @Override
        public Result perform(Call call, Rng rng) {
            if (call.is("append")) {
                values.add(call.argument());
                seen[call.node] = values.size();
                return Result.ok();
            }
            seen[call.node] = rng.nextBetween(seen[call.node], values.size());
            return Result.ok(values.subList(0, seen[call.node]));
        }
    }

    private static final class Permits implements Server {
        private final int count;
        private final Set<Integer> holders = new HashSet<>();
        private final List<Call> acquires = new ArrayList<>();
        private long token;

        Permits(int count) {
            this.count = count;
        }

        @Override
        public String draw(int value, Rng rng) {
            List<Call> held = acquires.stream().filter(Call::hasSucceeded).toList();
            return held.isEmpty() || rng.chance(0.6) ? "acquire " + value : "release of " + rng.pick(held).argument();
        }

        @Override
        public Result perform(Call call, Rng rng) {
            if (call.is("release")) {
                return holders.remove(call.argument()) ? Result.ok() : Result.failed("not held");
            }
            acquires.add(call);
            if (holders.size() == count) {
                return Result.failed("taken");
            }
            holders.add(call.argument());
            return Result.ok(++token);
        }
    }

    private static final class Counter implements Server {
        private final String change;
        private final String read;
        private long count;

        Counter(String change, String read) {
            this.change = change;
            this.read = read;
        }

        @Override
        public String draw(int value, Rng rng) {
            return rng.chance(0.5) ? change : read;
        }

        @Override
        public Result perform(Call call, Rng rng) {
            count += call.is(change) ? 1 : 0;
            return call.is(read) ? Result.ok(count) : Result.ok();
        }
    }

    private static final class Log implements Server {
        private final NavigableMap<Long, Integer> records = new TreeMap<>();
        private long next;

        @Override
        public String draw(int value, Rng rng) {
            return rng.chance(0.5) ? "poll from " + rng.nextInt(3) : "append " + value;
        }

        @Override
        public Result perform(Call call, Rng rng) {
            if (call.is("append")) {
                next += rng.nextInt(2);
                records.put(next, call.argument());
                return Result.ok(next++);
            }
            List<Long> offsets =
                    records.tailMap((long) call.argument()).keySet().stream().limit(rng.nextInt(5)).toList();
            return Result.records(offsets, offsets.stream().map(records::get).toList());
        }
    }
}

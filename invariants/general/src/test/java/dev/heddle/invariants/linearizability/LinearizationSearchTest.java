package dev.heddle.invariants.linearizability;

import static dev.heddle.invariants.linearizability.LinearizationSearch.Verdict.LINEARIZABLE;
import static dev.heddle.invariants.linearizability.LinearizationSearch.Verdict.NOT_LINEARIZABLE;
import static dev.heddle.invariants.linearizability.LinearizationSearch.Verdict.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.invariants.linearizability.LinearizationSearch.Verdict;
import dev.heddle.invariants.linearizability.OperationHistory.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the search against textbook histories, and against brute force on random histories. */
class LinearizationSearchTest {
    private static final int BOUND = 10_000_000;

    private static Operation put(int from, int to, String value) {
        return new Operation("c1", "put k " + value, from, to, new Reply("ok"));
    }

    private static Operation get(int from, int to, String value) {
        return new Operation("c2", "get k", from, to, new Reply(value));
    }

    private static Operation maybe(int from, String value) {
        return Operation.pending("c3", "put k " + value, from);
    }

    private static Verdict verdict(Operation... operations) {
        return new LinearizationSearch<>(Model.of(new Register()), List.of(operations), BOUND).run();
    }

    @Test
    void emptyHistoryIsLinearizable() {
        assertEquals(LINEARIZABLE, verdict());
    }

    @Test
    void concurrentWritesMayComeInAnyOrder() {
        assertEquals(LINEARIZABLE, verdict(put(0, 5, "a"), put(1, 4, "b"), get(6, 7, "a"), get(8, 9, "a")));
        assertEquals(LINEARIZABLE, verdict(put(0, 5, "a"), put(1, 4, "b"), get(6, 7, "b"), get(8, 9, "b")));
        assertEquals(NOT_LINEARIZABLE, verdict(put(0, 5, "a"), put(1, 4, "b"), get(6, 7, "a"), get(8, 9, "b")));
    }

    @Test
    void aReadDuringAWriteMaySeeEither() {
        assertEquals(LINEARIZABLE, verdict(put(0, 9, "a"), get(1, 2, "none"), get(3, 4, "a")));
        assertEquals(LINEARIZABLE, verdict(put(0, 9, "a"), get(1, 2, "a")));
    }

    @Test
    void onceSeenAWriteStaysSeen() {
        assertEquals(NOT_LINEARIZABLE, verdict(put(0, 9, "a"), get(1, 2, "a"), get(3, 4, "none")));
    }

    @Test
    void staleReadIsNotLinearizable() {
        assertEquals(NOT_LINEARIZABLE, verdict(put(0, 1, "a"), put(2, 3, "b"), get(4, 5, "a")));
    }

    @Test
    void lostWriteIsNotLinearizable() {
        assertEquals(NOT_LINEARIZABLE, verdict(put(0, 1, "a"), get(2, 3, "none")));
    }

    @Test
    void readOfAnUnwrittenValueIsNotLinearizable() {
        assertEquals(NOT_LINEARIZABLE, verdict(put(0, 1, "a"), get(2, 3, "x")));
    }

    @Test
    void readFromTheFutureIsNotLinearizable() {
        assertEquals(NOT_LINEARIZABLE, verdict(get(0, 1, "a"), put(2, 3, "a")));
    }

    @Test
    void aPendingWriteMayHaveHappenedOrNotOrHappenLate() {
        assertEquals(LINEARIZABLE, verdict(maybe(0, "a"), get(1, 2, "none")));
        assertEquals(LINEARIZABLE, verdict(maybe(0, "a"), get(1, 2, "a")));
        assertEquals(LINEARIZABLE, verdict(maybe(0, "a"), get(1, 2, "none"), put(3, 4, "b"), get(5, 6, "a")));
    }

    @Test
    void aPendingWriteHappensOnceAtMost() {
        assertEquals(NOT_LINEARIZABLE, verdict(
                maybe(0, "a"), get(1, 2, "a"), put(3, 4, "b"), get(5, 6, "b"), put(7, 8, "c"), get(9, 10, "a")));
    }

    @Test
    void aPendingWriteDoesNotHappenBeforeItWasInvoked() {
        assertEquals(NOT_LINEARIZABLE, verdict(get(0, 1, "a"), maybe(2, "a")));
    }

    @Test
    void reportsReachingTheSearchLimit() {
        List<Operation> many = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            many.add(put(i, 100 + i, "v" + i));
        }
        many.add(get(200, 201, "none"));
        assertEquals(UNKNOWN, new LinearizationSearch<>(Model.of(new Register()), many, 1000).run());
        assertEquals(NOT_LINEARIZABLE, new LinearizationSearch<>(Model.of(new Register()), many, BOUND).run());
        assertEquals(UNKNOWN, new LinearizationSearch<>(Model.of(new Register()), many, 2048).run());
    }

    @Test
    void thousandsOfOperationsInARowAreSearchedInOneGo() {
        List<Operation> many = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            many.add(i % 2 == 0 ? put(2 * i, 2 * i + 1, "v" + i) : get(2 * i, 2 * i + 1, "v" + (i - 1)));
        }
        assertEquals(LINEARIZABLE, new LinearizationSearch<>(Model.of(new Register()), many, 6001).run());
    }

    @Test
    void agreesWithBruteForce() {
        Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
        for (int seed = 0; seed < 6000; seed++) {
            List<Operation> history = RandomHistory.of(new SplittableRandom(seed));
            counts.merge(agreed(history), 1, Integer::sum);
        }
        assertTrue(counts.get(LINEARIZABLE) > 1000 && counts.get(NOT_LINEARIZABLE) > 1000, counts::toString);
    }

    @Test
    @Tag("long")
    void agreesWithBruteForceOnMixedAndPendingOperations() {
        Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
        for (int seed = 0; seed < 20_000; seed++) {
            List<Operation> history = RandomHistory.wild(new SplittableRandom(seed));
            counts.merge(agreed(history), 1, Integer::sum);
        }
        assertTrue(counts.get(LINEARIZABLE) > 5000 && counts.get(NOT_LINEARIZABLE) > 5000, counts::toString);
    }

    /** Returns the verdict, asserting that the search matches brute force with and without knowledge of reads. */
    private static Verdict agreed(List<Operation> history) {
        Verdict expected = explained(history, Register.EMPTY, new HashSet<>()) ? LINEARIZABLE : NOT_LINEARIZABLE;
        assertEquals(expected, new LinearizationSearch<>(Model.of(new Register()), history, BOUND).run(),
                history::toString);
        LinearizationSearch<String> search =
                new LinearizationSearch<>(new Model<>(new Register(), Register::isRead), history, BOUND);
        assertEquals(expected, search.run(), history::toString);
        if (expected == LINEARIZABLE) {
            assertExplains(history, search.order());
        }
        return expected;
    }

    /** Returns true if some order of all completed and some pending operations explains the responses. */
    private static boolean explained(List<Operation> left, String state, Set<List<?>> tried) {
        if (left.stream().allMatch(Operation::isPending)) {
            return true;
        } else if (!tried.add(List.of(left, state))) {
            return false;
        }
        for (Operation next : left) {
            boolean first = left.stream().noneMatch(o -> o.repliedAt() < next.invokedAt());
            String after = new Register().step(state, next.command(), next.reply());
            List<Operation> rest = new ArrayList<>(left);
            rest.remove(next);
            if (first && after != null && explained(rest, after, tried)) {
                return true;
            }
        }
        return false;
    }

    private static void assertExplains(List<Operation> history, List<Entry> order) {
        List<Operation> left = new ArrayList<>(history);
        String state = Register.EMPTY;
        for (Entry placed : order) {
            Operation next = placed.operation();
            assertTrue(left.remove(next), () -> next + " is twice in the order of " + history);
            assertTrue(left.stream().noneMatch(o -> o.repliedAt() < next.invokedAt()), history::toString);
            state = new Register().step(state, next.command(), next.reply());
            assertTrue(state != null, () -> next + " is not answered so in the order of " + history);
        }
        assertTrue(left.stream().allMatch(Operation::isPending), history::toString);
    }

    @Test
    void unobservedPendingWritesArePruned() {
        List<Operation> many = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            many.add(maybe(i, "v" + i));
        }
        many.add(get(100, 101, "v7"));
        many.add(get(102, 103, "v3"));
        assertEquals(LINEARIZABLE, new LinearizationSearch<>(Model.of(new Register()), many, 1000).run());
        many.add(get(104, 105, "v7"));
        assertEquals(NOT_LINEARIZABLE, new LinearizationSearch<>(Model.of(new Register()), many, 50_000).run());
    }

    @Test
    void equivalentOperationsAreTriedOnce() {
        List<Operation> many = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            many.add(put(i, 100 + i, "a"));
            many.add(Operation.pending("c3", "add k x", 50 + i));
        }
        many.add(get(200, 201, "b"));
        assertEquals(NOT_LINEARIZABLE, new LinearizationSearch<>(Model.of(new Register()), many, 100_000).run());
    }

    @Test
    void readThatChangesTheStateIsRejected() {
        Model<String> model = new Model<>(new Register(), command -> true);
        LinearizationSearch<String> search = new LinearizationSearch<>(model, List.of(put(0, 1, "a")), BOUND);
        HookError error = assertThrows(HookError.class, search::run);
        assertEquals("Linearizability.withReads treats 'put k a' as a read, but in the model it changes none to a",
                error.getMessage());
    }

    @Test
    void theOrderOfTheListDoesNotMatter() {
        for (int seed = 0; seed < 500; seed++) {
            List<Operation> history = new ArrayList<>(RandomHistory.of(new SplittableRandom(seed)));
            Verdict found = new LinearizationSearch<>(Model.of(new Register()), history, BOUND).run();
            Collections.reverse(history);
            assertEquals(found, new LinearizationSearch<>(Model.of(new Register()), history, BOUND).run());
        }
    }
}

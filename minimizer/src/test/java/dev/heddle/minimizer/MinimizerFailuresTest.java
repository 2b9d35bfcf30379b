package dev.heddle.minimizer;

import static dev.heddle.minimizer.FakeMinimizers.THREE_AND_SEVENTY;
import static dev.heddle.minimizer.FakeMinimizers.WANTED;
import static dev.heddle.minimizer.FakeMinimizers.first;
import static dev.heddle.minimizer.FakeMinimizers.minimizer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the minimizer with experiments that fail or do not repeat. */
class MinimizerFailuresTest {
    @Test
    void aScheduleWithoutViolationIsRefused() {
        UnreliableException e =
                assertThrows(UnreliableException.class, () -> minimizer(events -> null).run(first(3)));
        assertTrue(e.getMessage().contains("no violation"), e.getMessage());
    }

    @Test
    void flakyViolationIsRejected() {
        AtomicInteger runs = new AtomicInteger();
        UnreliableException e = assertThrows(
                UnreliableException.class,
                () -> minimizer(events -> runs.getAndIncrement() % 2 == 0 ? WANTED : null).run(first(3)));
        assertTrue(e.getMessage().contains("only intermittently"), e.getMessage());
    }

    @Test
    void anExecutionThatDiffersEveryTimeIsRefused() {
        AtomicInteger runs = new AtomicInteger();
        UnreliableException e = assertThrows(
                UnreliableException.class,
                () -> minimizer(
                        events -> new Violation("wanted", List.of(), "run " + runs.getAndIncrement(), ""))
                        .run(first(3)));
        assertTrue(e.getMessage().contains("different executions"), e.getMessage());
    }

    @Test
    void aFoundExecutionThatDoesNotRepeatIsRefused() {
        assertThrows(UnreliableException.class, () -> minimizer(events -> null).run(Fake.execution(first(3), WANTED)));
    }

    private static UncontrolledException uncontrolled() {
        return new UncontrolledException(new UncontrolledBehavior("n1 ran out of memory", "keep less",
                new OutOfMemoryError()));
    }

    @Test
    void candidateWithUncontrolledBehaviorIsDiscarded() {
        Minimized result = minimizer(events -> {
            if (!Fake.numbers(events).contains(30)) {
                throw uncontrolled();
            }
            return THREE_AND_SEVENTY.apply(events);
        }).run(first(100));

        assertEquals(List.of(3, 30, 70), Fake.numbers(result.execution().events()));
        assertTrue(result.oneMinimal(), "no replay comes to the violation without the event 30");
    }

    @Test
    void uncontrolledBehaviorWhileConfirmingTheScheduleIsReportedAsSuch() {
        UncontrolledException e = assertThrows(UncontrolledException.class, () -> minimizer(events -> {
            throw uncontrolled();
        }).run(first(3)));
        assertEquals("n1 ran out of memory", e.behavior().what());
    }

    @Test
    void workerFailureReachesTheCaller() {
        IllegalStateException own = new IllegalStateException("broken experiment");
        assertSame(own, assertThrows(IllegalStateException.class, () -> minimizer(events -> {
            throw own;
        }).run(first(3))));
    }

    @Test
    void failureToCreateAnExperimentReachesTheCaller() {
        Minimizer minimizer = new Minimizer(
                () -> {
                    throw new IllegalArgumentException("no such target");
                },
                MinimizerOptions.DEFAULT, MinimizerListener.NONE);
        RuntimeException e = assertThrows(RuntimeException.class, () -> minimizer.run(first(3)));
        assertTrue(e.getMessage().contains("no such target"), e.getMessage());
    }

    @Test
    void anExceptionWithoutAStackTraceDoesNotLeadToAnotherLocation() {
        List<String> kinds = List.of("Error@Other.java:2", "Error" + Violation.NOWHERE, "Error@Wanted.java:1");
        Minimized result =
                minimizer(events -> new Violation("wanted", List.of(), kinds.get(Math.min(2, events.size())), ""))
                        .run(first(2));
        assertTrue(result.execution().violation().sameSignature(result.start().violation()));
    }
}

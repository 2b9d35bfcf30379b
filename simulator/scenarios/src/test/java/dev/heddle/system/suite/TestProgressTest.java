package dev.heddle.system.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.system.suite.TestResult.Status;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestProgressTest {
    private static final Throwable THROWN = new AssertionError("expected 1");
    private static final UncontrolledBehavior BLOCKED = new UncontrolledBehavior("ran git", "do not", new Error());
    private static final UncontrolledBehavior ENDLESS = UncontrolledBehavior.overLimit("spun", "stop", new Error());
    private static final DataRace RACE =
            new DataRace("n1", new DataRace.Memory("the field total", "total"), true, List.of(side("a"), side("b")));

    private long step;
    private final TestProgress progress = new TestProgress(() -> step);

    private static DataRace.Side side(String thread) {
        return new DataRace.Side(thread, "writes", DataRace.Side.Context.OTHER,
                List.of(new StackTraceElement("shop.Cart", "add", "Cart.java", 7)));
    }

    /** Runs a test in a step of its own, and returns the status that counts. */
    private Status run(String test, Status reported, Runnable body) {
        progress.started(test);
        body.run();
        step++;
        progress.finished(test, reported, reported == Status.FAILED ? THROWN : null);
        return progress.result(test).status();
    }

    private Status run(String test, Status reported) {
        return run(test, reported, () -> {});
    }

    @Test
    void aRefusedCallMakesOnlyItsOwnTestUnsupported() {
        assertEquals(Status.UNSUPPORTED, run("first", Status.PASSED, () -> progress.refused(BLOCKED)));
        assertEquals(Status.PASSED, run("second", Status.PASSED));
    }

    @Test
    void theFirstRefusalDecidesAndAnExceededLimitIsAFailure() {
        assertEquals(Status.FAILED, run("spins", Status.PASSED, () -> {
            progress.refused(ENDLESS);
            progress.refused(BLOCKED);
        }));
    }

    @ParameterizedTest
    @CsvSource({"PASSED, PASSED", "FAILED, UNSUPPORTED", "SKIPPED, UNSUPPORTED"})
    void aDeniedCallMattersOnlyIfTheTestDoesNotPass(Status reported, Status revised) {
        assertEquals(revised, run("probes", reported, () -> progress.denied(BLOCKED)));
        assertSame(BLOCKED, progress.denial("probes"));
    }

    @Test
    void anEarlierDenialDoesNotExcuseAnUnrelatedFailure() {
        run("probes", Status.PASSED, () -> progress.denied(BLOCKED));
        assertEquals(Status.FAILED, run("adds", Status.FAILED));
        assertNull(progress.denial("adds"));
    }

    @Test
    void aTestCannotPassByCatchingItsExit() {
        assertEquals(Status.FAILED, run("exits", Status.PASSED, () -> progress.exits(new Error())));
    }

    @Test
    void aRaceFailsAPassingTestButHidesNoOtherFailure() {
        assertEquals(Status.FAILED, run("passes", Status.PASSED, () -> progress.raced(RACE)));
        run("fails", Status.FAILED, () -> progress.raced(RACE));
        assertSame(THROWN, progress.result("fails").thrown());
    }

    @Test
    void aDeadlockIsRecordedWithoutFailingTheTest() {
        assertEquals(Status.PASSED, run("expects", Status.PASSED, () -> progress.deadlocked(Clause.of("a cycle"))));
        run("next", Status.PASSED);
        assertEquals("a cycle", progress.deadlock("expects").words());
        assertNull(progress.deadlock("next"));
    }

    @Test
    void aRetryDoesNotUndoAFailure() {
        run("flaky", Status.FAILED);
        assertEquals(Status.FAILED, run("flaky", Status.PASSED));
        assertEquals(2, progress.count());
    }

    @Test
    void anAbandonedExecutionBlamesTheRunningTestAndIgnoresLaterResults() {
        progress.started("spins");
        progress.abandoned(ENDLESS);
        run("spins", Status.UNSUPPORTED);
        assertEquals(Status.FAILED, progress.result("spins").status());
        assertFalse(progress.isComplete());
    }

    @Test
    void aHangOutsideOfAnyTestBelongsToTheFixture() {
        progress.hangs(new Error());
        progress.ended(false);
        assertEquals(Set.of(TestProgress.FIXTURE), progress.results().keySet());
    }

    @Test
    void noTestIsBlamedForWhatAnEarlierBlockedCallMayHaveCaused() {
        run("first", Status.PASSED, () -> progress.refused(BLOCKED));
        progress.started("second");
        progress.abandoned(ENDLESS);
        assertNull(progress.result("second"));
    }

    @Test
    void onlyATestThatCreatesWorkIsConcurrent() {
        run("before", Status.PASSED);
        assertFalse(progress.isConcurrent());

        run("forks", Status.PASSED, progress::createdWork);
        run("after", Status.PASSED);
        assertEquals(Set.of("forks"), progress.concurrentTests());
    }

    @Test
    void aClockThatAFixtureReadsMakesAllLaterTestsVary() {
        run("framework", Status.PASSED, () -> progress.varied(() -> false));
        run("own", Status.PASSED, () -> progress.varied(() -> true));
        run("constant", Status.PASSED);
        progress.varied(() -> true);
        run("next", Status.PASSED);
        run("last", Status.PASSED);
        assertEquals(Set.of("own", "next", "last"), progress.varyingTests());
    }

    @Test
    void withoutReportedStartsTheFirstTestCountsAsAFixture() {
        progress.varied(() -> true);
        progress.finished("first", Status.PASSED, null);
        progress.finished("second", Status.PASSED, null);
        assertEquals(Set.of("first", "second"), progress.varyingTests());
    }

    @Test
    void aThreadBelongsToTheNextTestThatRanOrElseToTheLast() {
        run("fails", Status.FAILED);
        run("skipped", Status.SKIPPED);
        run("passes", Status.PASSED);
        run("alsoSkipped", Status.SKIPPED);
        assertEquals(Optional.empty(), progress.passedTestAt(0));
        assertEquals(Optional.of("passes"), progress.passedTestAt(1));
        assertEquals(Optional.of("passes"), progress.passedTestAt(4));
    }
}

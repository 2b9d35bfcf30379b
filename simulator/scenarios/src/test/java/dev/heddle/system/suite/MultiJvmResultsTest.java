package dev.heddle.system.suite;

import static dev.heddle.system.suite.TestResult.Status.FAILED;
import static dev.heddle.system.suite.TestResult.Status.PASSED;
import static dev.heddle.system.suite.TestResult.Status.SKIPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import org.junit.jupiter.api.Test;

class MultiJvmResultsTest {
    private final TestProgress combined = new TestProgress(() -> 0, List.of("jvm1", "jvm2"));
    private final MultiJvmResults results = new MultiJvmResults(combined);
    private final TestProgress first = results.progressOf("jvm1");
    private final TestProgress second = results.progressOf("jvm2");

    private static Throwable atBarrier() {
        Throwable failure = new IllegalStateException("barrier failed");
        failure.setStackTrace(new StackTraceElement[] {
            new StackTraceElement("org.apache.pekko.remote.testconductor.ClientFSM", "receive", "Player.scala", 1)});
        return failure;
    }

    @Test
    void aTestEndsWhenAllJvmsHaveReportedItUnderTheirOwnNames() {
        first.finished("joins (on node 'first', class a.JoinMultiJvmNode1)", PASSED, null);
        assertNull(combined.result("joins"));

        second.finished("joins (on node 'second', class a.JoinMultiJvmNode2)", PASSED, null);
        assertEquals(PASSED, combined.result("joins").status());
    }

    @Test
    void aFailureAtABarrierDoesNotHideItsCause() {
        Throwable cause = new AssertionError("2 did not equal 3");
        first.finished("joins", FAILED, atBarrier());
        second.finished("joins", FAILED, cause);

        assertSame(cause, combined.result("joins").thrown());
        assertEquals("jvm2", combined.result("joins").jvm());
    }

    @Test
    void theTestsAfterAFailureAreSkipped() {
        first.finished("joins", FAILED, new AssertionError());
        first.finished("leaves", FAILED, atBarrier());
        second.finished("joins", PASSED, null);
        second.finished("leaves", FAILED, atBarrier());

        assertEquals(FAILED, combined.result("joins").status());
        assertEquals(SKIPPED, combined.result("leaves").status());
    }

    @Test
    void aJvmThatExitsWithZeroHasNotFailed() {
        second.finished("crashes", FAILED, atBarrier());
        results.exited("jvm2", 0, true);
        second.finished("restarts", FAILED, atBarrier());
        first.finished("crashes", PASSED, null);
        first.finished("restarts", PASSED, null);

        assertEquals(List.of(PASSED, PASSED), combined.results().values().stream().map(TestResult::status).toList());
    }

    @Test
    void anyOtherStatusFailsTheRunningTest() {
        results.exited("jvm2", -1, true);
        first.finished("stores", PASSED, null);

        assertEquals("called System.exit(-1)", combined.result("stores").thrown().getMessage());
    }
}

package dev.heddle.system.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.suite.TestResult.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestFailureTest {
    private static final StackTraceElement ASSERTION = frame("org.junit.Assert", 88);
    private static final StackTraceElement CART = frame("shop.Cart", 7);
    private static final StackTraceElement TEST = frame("shop.CartTest", 21);

    private final TestProgram program =
            new TestProgram(List.of(), null, TestSelection.parse("shop.CartTest"), name -> name.startsWith("shop."));

    private static StackTraceElement frame(String className, int line) {
        return new StackTraceElement(className, "run", className.replaceFirst(".*\\.", "") + ".java", line);
    }

    private static Throwable thrownAt(Throwable thrown, StackTraceElement... stack) {
        thrown.setStackTrace(stack);
        return thrown;
    }

    private TestFailure describe(Throwable thrown, StackTraceElement... stack) {
        return TestFailure.of(thrownAt(thrown, stack), program::location);
    }

    @Test
    void theSignatureIsTheTypeAndTheUsersInnermostLine() {
        Violation one = describe(new AssertionError("was 1"), ASSERTION, CART, TEST).violation();
        assertEquals("test-passes AssertionError@Cart.java:7", one.signature());
        assertTrue(one.sameSignature(describe(new AssertionError("was 2"), CART).violation()));
        assertFalse(one.sameSignature(describe(new AssertionError("was 1"), TEST).violation()));
    }

    @Test
    void aWrapperWithoutUserCodeTakesTheLocationOfItsCause() {
        Throwable cause = thrownAt(new IllegalStateException("empty"), CART);
        TestFailure failure = describe(new RuntimeException("task failed", cause), ASSERTION);
        assertEquals("Cart.java:7", failure.location());
        assertEquals(
                List.of("RuntimeException: task failed", "caused by IllegalStateException: empty (at Cart.java:7)"),
                failure.lines());
    }

    @Test
    void aLongMessageKeepsItsStartAndItsEndOnOneLine() {
        String message = describe(new Error("expected\n" + "many words ".repeat(100) + "\nbut was 3")).message();
        assertTrue(message.startsWith("expected many") && message.endsWith("words but was 3"), message);
        assertTrue(message.length() < 310, message);
    }

    @Test
    void theStackOmitsHeddleAndEndsBeforeReflection() {
        TestFailure failure = describe(new Error(), frame("dev.heddle.jvm.Pool", 1), TEST,
                frame("jdk.internal.reflect.Accessor", 2), ASSERTION);
        assertEquals(List.of("  at shop.CartTest.run(CartTest.java:21)"), failure.stack());
    }

    @Test
    void aDeadThreadViolatesAnotherInvariantThanAFailedTest() {
        Symptom death =
                Symptom.ofException(ThreadProblem.Type.DIED, "worker", thrownAt(new Error("boom"), CART), program);
        assertEquals("threads-finish thread-died@Cart.java:7", death.failure().violation().signature());
        assertEquals(ThreadProblem.Type.DIED, death.type());
    }

    @Test
    void onlyTheFailureOfTheWatchedTestIsAViolation() {
        Monitor monitor = program.passes("adds").newMonitor();
        TestProgress progress = program.begin(() -> 0);
        progress.finished("removes", Status.FAILED, new Error());
        assertNull(monitor.afterStep(null, 0));

        progress.finished("adds", Status.FAILED, thrownAt(new Error("boom"), TEST));
        assertEquals("Error: boom (at CartTest.java:21)", monitor.afterStep(null, 0).detail());
    }
}

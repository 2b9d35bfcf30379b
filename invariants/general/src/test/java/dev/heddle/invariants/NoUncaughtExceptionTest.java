package dev.heddle.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class NoUncaughtExceptionTest {
    private final FakeCluster cluster = new FakeCluster(2);
    private final Monitor monitor = BuiltInInvariant.NO_UNCAUGHT_EXCEPTION.newMonitor();

    @Test
    void silentWhileNothingIsThrown() {
        assertNull(monitor.afterStep(cluster, 1));
        assertNull(monitor.afterStep(cluster, -1));
    }

    @Test
    void reportsClassAndTopFrameInTheTarget() {
        Violation violation = thrown(at(new IllegalStateException("nextIndex is 5"),
                "java.util.Objects.requireNonNull", "akka.actor.ActorCell.invoke",
                "org.apache.pekko.actor.ActorCell.invoke",
                "dev.heddle.harness.world.disk.NodeDisk.write", "dev.heddle.raft.Progress.check",
                "dev.heddle.raft.Raft.receive"));
        assertEquals("no-uncaught-exception", violation.invariant());
        assertEquals(List.of("n2"), violation.nodes());
        assertEquals("java.lang.IllegalStateException@dev.heddle.raft.Progress.check", violation.kind());
        assertEquals(
                "n2/worker threw java.lang.IllegalStateException: nextIndex is 5 in dev.heddle.raft.Progress.check",
                violation.detail());
    }

    @Test
    void numbersThatChangeWithOtherCodeAreLeftOut() {
        assertEquals("java.lang.Error@app.Server.handle",
                thrown(at(new Error(), "app.Server.lambda$handle$12")).kind());
        assertEquals("java.lang.Error@app.Server.handle",
                thrown(at(new Error(), "app.Server.lambda$handle$8d727ee8$1")).kind());
        assertEquals("java.lang.Error@app.Server.on", thrown(at(new Error(), "app.Server.on_aroundBody4")).kind());
        assertEquals("java.lang.Error@app.Server.on", thrown(at(new Error(), "app.Server.$anonfun$on$3")).kind());
        assertEquals("java.lang.Error@app.Server$$Lambda.apply",
                thrown(at(new Error(), "app.Server$$Lambda/0x00007f1c2c0.apply")).kind());
    }

    @Test
    void causeInTheTargetIsPreferredToItsWrapper() {
        Throwable cause = at(new ArithmeticException("/ by zero"), "app.Server.divide");
        Violation violation = thrown(at(new RuntimeException("wrapped", cause), "akka.actor.ActorCell.create"));
        assertEquals("java.lang.ArithmeticException@app.Server.divide", violation.kind());
        assertEquals("n2/worker threw java.lang.RuntimeException: wrapped,"
                + " caused by java.lang.ArithmeticException: / by zero in app.Server.divide", violation.detail());
    }

    @Test
    void namesTheCausesOfTheApplicationsException() {
        Throwable thrown = at(new Exception("cannot start", new Error("db.url is missing")), "app.Server.start");
        assertEquals("n2/worker threw java.lang.Exception: cannot start in app.Server.start,"
                + " caused by java.lang.Error: db.url is missing", thrown(thrown).detail());
    }

    @Test
    void aLongPathLeavesRoomForTheMessage() {
        cluster.failure = new Failure(1, "n2" + "/child".repeat(200), at(new Error("the disk is full"), "app.Log.add"));
        String detail = monitor.afterStep(cluster, 1).detail();
        assertTrue(detail.endsWith("threw java.lang.Error: the disk is full in app.Log.add"), detail);
    }

    @Test
    void usesTheClassIfThereAreNoFrames() {
        assertEquals("java.lang.Error", thrown(at(new Error(), "akka.actor.ActorCell.invoke")).kind());
    }

    /** The engine is called by the command line, a test or a main method. */
    @Test
    void framesBelowTheEngineAreIgnored() {
        assertEquals("java.lang.Error", thrown(at(new Error(), "java.lang.Integer.parseInt",
                "akka.actor.ActorCell.invoke", "dev.heddle.harness.world.World.apply", "dev.heddle.cli.Replay.once",
                "com.example.ShopTest.main")).kind());
    }

    @Test
    void callerThatInitializesALibraryIsIgnored() {
        assertEquals("java.lang.Error",
                thrown(at(new Error(), "scala.util.Shared.<clinit>", "app.Server.first")).kind());
    }

    @Test
    void usesTheRootCauseIfThereIsNoApplicationFrame() {
        Throwable cause = at(new NumberFormatException("two"), "java.lang.Integer.parseInt");
        Violation violation = thrown(at(new CompletionException(cause), "java.util.concurrent.CompletableFuture.get"));
        assertEquals("java.lang.NumberFormatException", violation.kind());
        assertEquals("n2/worker threw java.util.concurrent.CompletionException: java.lang.NumberFormatException: two,"
                + " caused by java.lang.NumberFormatException: two", violation.detail());
    }

    @Test
    void causesInACycleAreFollowedToALimit() {
        Throwable first = at(new IllegalStateException("first"), "akka.actor.ActorCell.invoke");
        Throwable second = at(new ArithmeticException("second"), "akka.actor.ActorCell.invoke");
        first.initCause(second);
        second.initCause(first);
        assertEquals("java.lang.IllegalStateException", thrown(first).kind());
    }

    @Test
    void suppressedExceptionsAreIgnored() {
        Throwable thrown = at(new Error(), "akka.actor.ActorCell.invoke");
        thrown.addSuppressed(at(new ArithmeticException(), "app.Server.close"));
        assertEquals("java.lang.Error", thrown(thrown).kind());
    }

    @Test
    void aMissingClassIsNamedWithTheFix() {
        assertEquals("n2/worker needs the class app.Order, which is not on the classpath; add the directory or jar"
                + " that contains it", thrown(at(new NoClassDefFoundError("app/Order"), "app.Server.on")).detail());
    }

    /**
     * The JVM throws one error for the first use of a class whose initializer fails, and another for each later use.
     */
    @Test
    void failedClassInitializationGivesOneViolationForAllUses() {
        Throwable later = at(new NoClassDefFoundError("Could not initialize class app.Settings"), "app.Server.on");
        later.initCause(new ExceptionInInitializerError("Exception java.lang.ArithmeticException"));
        assertTrue(thrown(later).sameSignature(thrown(at(new ExceptionInInitializerError("x"), "app.Server.on"))));
    }

    @Test
    void theExceptionOfAClassInitializerIsNamed() {
        Throwable first = at(new ExceptionInInitializerError(new ArithmeticException("/ by zero")), "app.Server.on");
        assertEquals("n2/worker threw java.lang.ExceptionInInitializerError, caused by java.lang.ArithmeticException: /"
                + " by zero in app.Server.on", thrown(first).detail());
    }

    /** The JVM omits stack traces from exceptions thrown in hot code. */
    @Test
    void exceptionWithoutAStackMatchesAnyOfItsClass() {
        Violation bare = thrown(at(new NullPointerException()));
        Violation whole = thrown(at(new NullPointerException(), "app.Server.on"));
        Violation other = thrown(at(new ArithmeticException(), "app.Server.on"));
        assertEquals("n2/worker threw java.lang.NullPointerException (no stack trace)", bare.detail());
        assertTrue(bare.sameSignature(whole) && whole.sameSignature(bare) && bare.sameSignature(bare));
        assertTrue(bare.sameSignature(thrown(at(new NullPointerException(), "akka.actor.ActorCell.invoke"))));
        assertFalse(bare.sameSignature(other) || other.sameSignature(bare));
        assertFalse(whole.sameSignature(thrown(at(new NullPointerException(), "app.Server.off"))));
    }

    @Test
    void stackOverflowDepthIsIgnored() {
        assertEquals("java.lang.StackOverflowError", thrown(at(new StackOverflowError(), "app.Server.deeper")).kind());
    }

    @Test
    void theDetailIsOneLineAndTheSameInEveryRun() {
        assertEquals("n2/worker threw java.lang.Error: two lines, app.Thing and n1@home in app.Server.on",
                thrown(at(new Error("two\n  lines, app.Thing@6d06d69c and n1@home"), "app.Server.on")).detail());
    }

    @Test
    void aGeneratedAccessorIsShownAsTheClassInitializer() {
        String detail = thrown(at(new ExceptionInInitializerError(), "shop.Main$.heddle$get$MODULE$")).detail();
        assertTrue(detail.endsWith(" in shop.Main$.<clinit>"), detail);
    }

    private Violation thrown(Throwable cause) {
        cluster.failure = new Failure(1, "n2/worker", cause);
        return monitor.afterStep(cluster, 1);
    }

    private static Throwable at(Throwable thrown, String... frames) {
        StackTraceElement[] trace = new StackTraceElement[frames.length];
        for (int i = 0; i < frames.length; i++) {
            int dot = frames[i].lastIndexOf('.');
            trace[i] = new StackTraceElement(frames[i].substring(0, dot), frames[i].substring(dot + 1), "X.java",
                    7 + i);
        }
        thrown.setStackTrace(trace);
        return thrown;
    }
}

package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Exceptions are reported, and Akka's supervision proceeds as usual. */
class SupervisingTest {
    private static final String THROWN = "java.lang.IllegalStateException: ";

    private static Rig run(String caseName, Script script) {
        return Rig.of("Supervising", caseName).run(script);
    }

    @Test
    void childIsRestarted() {
        try (Rig rig = run("restart", Script.start().command("go"))) {
            assertEquals(List.of("n1/kid: " + THROWN + "throw it"), rig.failures());
            assertEquals(List.of("count 0", "restarted 0", "count 1"), rig.responses());
        }
    }

    @Test
    void nodeIsRestarted() {
        try (Rig rig = run("top", Script.start().command("count").command("throw it").command("count"))) {
            assertEquals(List.of("n1: " + THROWN + "throw it"), rig.failures());
            assertEquals(List.of("count 0", "count 0"), rig.responses());
        }
    }

    /** Normally an {@code Error} escalates to the guardian, which terminates the actor system. */
    @Test
    void errorEndsItsNodeAndNoOther() {
        Script script = Script.start().command("count").command("n2", "count").command("assert").command("count")
                .command("n2", "count");
        try (Rig rig = run("top", script)) {
            assertEquals(List.of("n1: java.lang.AssertionError: impossible"), rig.failures());
            assertEquals(List.of("count 0", "count 0", "count 1"), rig.responses());
            assertEquals(List.of("count 0"), rig.run(Script.start().command("count")).responses());
        }
    }

    @Test
    void constructorFailureIsATargetFailure() {
        try (Rig rig = run("constructor", Script.start())) {
            assertEquals(List.of("n1: " + THROWN + "cannot be made", "n2: " + THROWN + "cannot be made"),
                    rig.failures());
        }
    }

    @Test
    void killIsNoFailure() {
        try (Rig rig = run("kill", Script.start().command("go"))) {
            assertEquals(List.of(), rig.failures());
            assertEquals(List.of("c1 -> n1: go", "run n1/kid start", "n1 -> n1/kid: Kill", "run n1 supervision",
                    "run n1/kid stop", "run n1 death-watch", "n1 -> n1: Terminated(n1/kid)"), rig.allEvents());
        }
    }

    @Test
    void deathPactIsNoFailure() {
        try (Rig rig = run("pact", Script.start().command("go"))) {
            assertEquals(List.of(), rig.failures());
        }
    }

    @Test
    void failuresOfTasksAndTimersAreReported() {
        try (Rig rig = run("task", Script.start().command("go").command("timer").fire())) {
            assertEquals(List.of("n1: " + THROWN + "in a task", "n1: " + THROWN + "in a timer"), rig.failures());
        }
    }

    @Test
    void unsupervisedExceptionsAreReported() {
        try (Rig rig = run("task", Script.start().command("fatal"))) {
            assertEquals(List.of("n1: java.lang.LinkageError: past supervision"), rig.failures());
        }
    }

    @Test
    void stackOverflowIsATargetFailure() {
        try (Rig rig = run("task", Script.start().command("deep"))) {
            assertEquals(List.of("n1: java.lang.StackOverflowError"), rig.failures());
        }
    }

    @Test
    void outOfMemoryIsUncontrolledBehavior() {
        try (Rig rig = run("task", Script.start().command("memory"))) {
            assertEquals("n1 ran out of memory (Requested array size exceeds VM limit)", rig.uncontrolled());
        }
    }

    @Test
    void anOutOfMemoryErrorOfTheApplicationIsATargetFailure() {
        try (Rig rig = run("task", Script.start().command("own memory"))) {
            assertNull(rig.uncontrolled());
            assertEquals(List.of("n1: java.lang.OutOfMemoryError: Java heap space"), rig.failures());
        }
    }

    @Test
    void fatalErrorEndsItsNodeAndNoOther() {
        try (Rig rig = run("top", Script.start().command("fatal").command("count").command("n2", "count"))) {
            assertEquals(List.of("count 0"), rig.responses());
        }
    }
}

package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A {@code var} that a Scala function has captured is shared memory, like a field of the application. */
class CapturedVariablesTest {
    @Test
    void aPreemptionLosesAnUpdate() {
        try (Rig rig = Rig.of("CapturedVariables", "update")) {
            assertEquals(List.of("2"), rig.run(Script.start().command("go").command("read")).responses());
            Script preempted = Script.start().follow("preempt n1 at CapturedVariables.java:14 #2");
            assertEquals(List.of("1"), rig.run(preempted.command("go").command("read")).responses());
        }
    }

    @Test
    void aLoopThatPollsAVolatileVariableLetsOthersRun() {
        try (Rig rig = Rig.of("CapturedVariables", "poll").run(Script.start().command("go").fire())) {
            assertEquals(List.of("true"), rig.responses());
        }
    }
}

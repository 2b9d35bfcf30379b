package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls to stand-ins for external services. */
class ServiceCallsTest {
    private static final String ANSWER = "run n1 callback of Payments.charge(3)#1";

    @Test
    void anAnswerIsAnEvent() {
        try (Rig rig = Rig.of("apps.Paying", "").run(Script.start().command("pay"))) {
            assertEquals(List.of("charged 3 of 3"), rig.responses());
            assertEquals(List.of("c1 -> n1: pay", "run n1 callback of Payments.charge(3)"), rig.events());
            // The stand-in is reset for each execution.
            assertEquals(List.of("charged 3 of 3"), rig.run(Script.start().command("pay")).responses());
        }
    }

    @Test
    void anAnswerCanBeLostAfterTheCallTookEffect() {
        try (Rig rig = Rig.of("apps.Paying", "").run(Script.start().hold().command("pay")
                .follow("deliver c1 -> n1 pay #1").follow("throw n1 during " + ANSWER))) {
            assertEquals(List.of("no reply of 3"), rig.responses());
            assertEquals(List.of(), rig.failures());
        }
    }

    @Test
    void aStandInWithoutAProxyIsResetForEachExecution() {
        try (Rig rig = Rig.of("apps.Paying", "direct")) {
            assertEquals(List.of("charged 3 of 3"), rig.run(Script.start().command("pay")).responses());
            assertEquals(List.of("charged 3 of 3"), rig.run(Script.start().command("pay")).responses());
        }
    }
}

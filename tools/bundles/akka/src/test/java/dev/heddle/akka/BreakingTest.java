package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.run.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Operations that cannot be controlled are rejected with their location and a fix. */
@Timeout(60)
class BreakingTest {
    private static final String SOCKET =
            " connected to localhost:1, where no node or simulated service is listening (at Breaking.connect(";

    private static void assertRejected(String beginning, Rig rig) {
        assertTrue(String.valueOf(rig.uncontrolled()).startsWith(beginning), rig.uncontrolled());
    }

    @Test
    void rejectionNamesTheCallerAndARemedy() {
        try (Rig rig = Rig.of("Breaking", "socket").run(Script.start().command("go"))) {
            assertRejected("n1" + SOCKET, rig);
            assertTrue(((Outcome.Unsupported) rig.outcome()).uncontrolled().remedy().contains("behind an interface"));
        }
    }

    @Test
    void rejectionBypassesSupervision() {
        try (Rig rig = Rig.of("Breaking", "caught").run(Script.start().command("go"))) {
            assertRejected("n1/kid" + SOCKET, rig);
            assertEquals(List.of(), rig.failures());
        }
    }

    @Test
    void systemIsReusableAfterARejection() {
        try (Rig rig = Rig.of("Breaking", "socket")) {
            for (int i = 0; i < 3; i++) {
                assertRejected("n1" + SOCKET, rig.run(Script.start().command("go")));
                assertEquals(List.of("hello"), rig.run(Script.start().command("hello")).responses());
            }
        }
    }

    @Test
    void aNodeMustNotEndTheSystem() {
        try (Rig rig = Rig.of("Breaking", "terminate").run(Script.start().command("go"))) {
            assertRejected("n1 terminated the actor system", rig);
        }
    }

    @Test
    void aNodeMustNotCreateAnActorSystem() {
        try (Rig rig = Rig.of("Breaking", "terminate").run(Script.start().command("another"))) {
            assertRejected("n1 created another actor system", rig);
        }
    }
}

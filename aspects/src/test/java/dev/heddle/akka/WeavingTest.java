package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.Props;
import dev.heddle.api.Scenario;
import dev.heddle.jvm.StaticState;
import org.junit.jupiter.api.Test;

/** Unwoven Akka, such as the copy on this test's class path, is rejected. */
class WeavingTest {
    @Test
    void unwovenAkkaIsRejectedWithAFix() {
        Scenario scenario = Scenario.of(Scenario.node("n1", node -> Props.empty()));

        IllegalStateException refusal = assertThrows(IllegalStateException.class,
                () -> new AkkaTarget(scenario, getClass().getClassLoader(), new StaticState()));

        assertTrue(refusal.getMessage().contains("start with ./heddle"), refusal.getMessage());
    }
}

package dev.heddle.api;

import static dev.heddle.api.Scenario.node;
import static dev.heddle.api.Scenario.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.ActorRef;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.random.Rng;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    @Test
    void clientsSendCommandsToEveryNodeOfAllGroups() {
        Definition scenario = Definition.of(Scenario.of(
                        List.of(node("first", n -> "no actor")), nodes(2, i -> node("n" + i, n -> "no actor")))
                .clientsSend(rng -> "go"));
        assertEquals(List.of("first", "n1", "n2"), scenario.nodes());
        assertTrue(scenario.nodes().stream().allMatch(scenario.commands()::addresses));
    }

    @Test
    void theFairEndLastsAsLongAsTheSlowestPropertyNeeds() {
        Definition scenario = Definition.of(Scenario.cluster(3, system -> null)
                .eventually("slow", Duration.ofMinutes(3), states -> true)
                .answersEachCommand(Duration.ofSeconds(30)));
        assertEquals(Duration.ofMinutes(3), scenario.settles());
        assertEquals(1, scenario.preferences().settleShare());
    }

    @Test
    void aModelReadsCustomCommandsThatNeedAReplyAddress() {
        Definition scenario = Definition.of(Scenario.of(node("n1", n -> "no actor")).commands(new Commands() {
            @Override
            public String next(int count, Rng rng) {
                return "3";
            }

            @Override
            public Object message(String text, ActorRef client) {
                return Integer.valueOf(text);
            }
        }));
        ModelSpec<Integer> sum = new ModelSpec<>(scenario, 0, (state, command, answer) -> state + (int) command);
        assertEquals(5, sum.step(2, "3", null));
    }

    private static Scenario empty() {
        return Scenario.of(Scenario.node("n", n -> null));
    }

    @Test
    void theOrderOfCallsDoesNotChangeTheShareOfFairEnds() {
        Duration time = Duration.ofSeconds(1);
        for (Scenario scenario : List.of(empty().eventually("p", time, states -> true).settles(time, 0.25),
                empty().settles(time, 0.25).eventually("p", time, states -> true))) {
            assertEquals(0.25, Definition.of(scenario).preferences().settleShare());
        }
    }

    @Test
    void aSecondCallAddsFaultsAndSettings() {
        Definition both = Definition.of(empty().tolerates("crash").tolerates("pause")
                .config("a = 1, b = 1").config("{ b = 2 }"));
        assertEquals(List.of("crash", "pause"), Faults.ids(both.tolerates()));
        assertEquals(List.of(1, 2), List.of(both.config().getInt("a"), both.config().getInt("b")));
    }

    @Test
    void aSecondProbeIsRefused() {
        Scenario probed = empty().answersAgain(Duration.ofSeconds(1), rng -> "get");
        assertThrows(IllegalArgumentException.class, () -> probed.answersAgain(Duration.ofSeconds(1), rng -> "put"));
    }
}

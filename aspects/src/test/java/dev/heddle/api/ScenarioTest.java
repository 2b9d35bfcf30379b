package dev.heddle.api;

import static dev.heddle.api.Scenario.node;
import static dev.heddle.api.Scenario.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.ActorRef;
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
}

package dev.heddle.api.internal;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.Property.answersAgain;
import static dev.heddle.api.Property.answersEachCommand;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.cluster;
import static dev.heddle.api.akka.Actors.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import dev.heddle.akka.process.ScenarioSettings;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.Draws;
import dev.heddle.api.Scenario;
import dev.heddle.api.internal.command.Addresses;
import dev.heddle.harness.fault.Faults;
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
        scenario.clientCommands().complete(getClass().getClassLoader(), Addresses.NONE);
        assertTrue(scenario.nodes().stream().allMatch(scenario.commands()::addresses));
    }

    @Test
    void theFairEndLastsAsLongAsTheSlowestPropertyNeeds() {
        Definition scenario = Definition.of(cluster(3, system -> null)
                .eventually("slow", Duration.ofMinutes(3), states -> true)
                .check(answersEachCommand(Duration.ofSeconds(30))));
        assertEquals(Duration.ofMinutes(3), scenario.fairEnd());
        assertEquals(1, scenario.preferences().settleShare());
    }

    @Test
    void aModelReadsCustomCommandsThatNeedAReplyAddress() {
        Definition scenario = Definition.of(Scenario.of(node("n1", n -> "no actor")).commands(new Commands() {
            @Override
            public String next(Draws rng) {
                return "3";
            }

            @Override
            public Object message(String text, Client client) {
                return Integer.valueOf(text);
            }
        }));
        ModelSpec<Integer> sum = new ModelSpec<>(scenario, 0, (state, command, answer) -> state + (int) command);
        assertEquals(5, sum.step(2, "3", null));
    }

    private static Scenario empty() {
        return Scenario.of(node("n", n -> null));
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
        Definition both = Definition.of(empty().tolerates(CRASH).tolerates(PAUSE)
                .config("a = 1, b = 1").config("{ b = 2 }"));
        assertEquals(List.of("crash", "pause"), Faults.ids(both.tolerates));
        Config config = ScenarioSettings.ofSharedSystem(both, getClass().getClassLoader());
        assertEquals(List.of(1, 2), List.of(config.getInt("a"), config.getInt("b")));
    }

    @Test
    void aSecondProbeIsRefused() {
        Scenario probed = empty().check(answersAgain(Duration.ofSeconds(1), rng -> "get"));
        assertThrows(IllegalArgumentException.class,
                () -> probed.check(answersAgain(Duration.ofSeconds(1), rng -> "put")));
    }
}

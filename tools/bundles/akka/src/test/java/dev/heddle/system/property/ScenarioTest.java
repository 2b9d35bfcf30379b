package dev.heddle.system.property;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.Property.repliesToEachCommand;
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
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.definition.Definition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    private static Definition define(Scenario scenario) {
        return PropertyCompiler.define(ScenarioSpec.of(scenario), List.of());
    }

    @Test
    void clientsSendCommandsToEveryNodeOfAllGroups() {
        Definition scenario = define(Scenario.of(
                List.of(node("first", n -> "no actor")), nodes(2, i -> node("n" + i, n -> "no actor")))
                .clientsSend(rng -> "go"));
        assertEquals(List.of("first", "n1", "n2"), scenario.nodes());
        scenario.clientCommands().complete(getClass().getClassLoader(), Addresses.NONE);
        assertTrue(scenario.nodes().stream().allMatch(scenario.commands()::addresses));
    }

    @Test
    void theRecoveryPhaseLastsAsLongAsTheSlowestPropertyNeeds() {
        Definition scenario = define(cluster(3, system -> null)
                .eventually("slow", Duration.ofMinutes(3), states -> true)
                .check(repliesToEachCommand(Duration.ofSeconds(30))));
        assertEquals(Duration.ofMinutes(3), scenario.recoveryPhase());
        assertEquals(1, scenario.preferences().recoveryShare());
    }

    @Test
    void aModelReadsCustomCommandsThatNeedAReplyAddress() {
        Definition scenario = define(Scenario.of(node("n1", n -> "no actor")).commands(new Commands() {
            @Override
            public String next(RandomSource rng) {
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
    void theOrderOfCallsDoesNotChangeTheShareOfRecoveryPhases() {
        Duration time = Duration.ofSeconds(1);
        for (Scenario scenario : List.of(empty().eventually("p", time, states -> true).recoversWithin(time, 0.25),
                empty().recoversWithin(time, 0.25).eventually("p", time, states -> true))) {
            assertEquals(0.25, define(scenario).preferences().recoveryShare());
        }
    }

    @Test
    void aSecondCallAddsFaultsAndSettings() {
        Definition both = define(empty().tolerates(CRASH).tolerates(PAUSE)
                .config("a = 1, b = 1").config("{ b = 2 }"));
        assertEquals(List.of("crash", "pause"), Faults.ids(both.faults()));
        Config config = ScenarioSettings.ofSharedSystem(both.spec, getClass().getClassLoader());
        assertEquals(List.of(1, 2), List.of(config.getInt("a"), config.getInt("b")));
    }

    @Test
    void aSecondProbeIsRefused() {
        Scenario probed = empty().check(repliesAgain(Duration.ofSeconds(1), rng -> "get"));
        assertThrows(IllegalArgumentException.class,
                () -> define(probed.check(repliesAgain(Duration.ofSeconds(1), rng -> "put"))));
    }
}

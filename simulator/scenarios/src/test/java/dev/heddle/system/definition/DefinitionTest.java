package dev.heddle.system.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.ProcessScenario;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.api.Service;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Preferences;
import dev.heddle.system.codec.Addresses;
import dev.heddle.system.property.PropertyCompiler;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionTest {
    private static final Program OLD = Program.inJars("Main", "old.jar");
    private static final ProcessSpec BROKER = Scenario.server("broker", Program.inJars("Broker", "broker.jar"));

    private final ProcessSpec shop = Scenario.process("shop", arguments -> {});
    private final ProcessSpec bank = Scenario.process("bank", arguments -> {});
    private final ProcessScenario scenario = Scenario.processes(shop, bank);

    private Definition defined() {
        Definition definition = PropertyCompiler.define(ScenarioSpec.of(scenario), List.of());
        definition.clientCommands().complete(getClass().getClassLoader(), Addresses.NONE);
        return definition;
    }

    private List<String> selfChecks() {
        return defined().selfChecks().stream().map(Invariant::id).toList();
    }

    @Test
    void serversComeLastSoThatTheApplicationKeepsItsNumbers() {
        Definition definition = new Definition(ScenarioSpec.of(Scenario.processes(BROKER, shop, bank)), List.of());
        assertEquals(List.of("shop", "bank", "broker"), definition.nodes());
    }

    @Test
    void anUpgradeOfTheScenarioLeavesItsServersAlone() {
        scenario.uses(BROKER).upgradesFrom(OLD);
        assertSame(OLD, defined().oldVersion(0));
        assertNull(defined().oldVersion(2));
    }

    @Test
    void aDeadlineGivesEachExecutionARecoveryPhaseUnlessTheScenarioSetsAShare() {
        assertEquals(Preferences.DEFAULT.recoveryShare(), defined().preferences().recoveryShare());

        scenario.eventually("done", Duration.ofSeconds(1), states -> true);
        assertEquals(1, defined().preferences().recoveryShare());

        scenario.recoversWithin(Duration.ofSeconds(1), 0.25);
        assertEquals(0.25, defined().preferences().recoveryShare());
    }

    @Test
    void onlyARealServerIsWorthSeveralRoundsByDefault() {
        scenario.client("ann", session -> {}).uses(Service.node("rates", 80, () -> {}));
        assertEquals(1, defined().preferences().limits().rounds());

        scenario.uses(BROKER);
        assertEquals(3, defined().preferences().limits().rounds());

        scenario.rounds(1);
        assertEquals(1, defined().preferences().limits().rounds());
    }

    @Test
    void sessionsHaveADefaultLimitThatTheScenarioMayChange() {
        scenario.client("ann", session -> {});
        assertEquals(12, defined().preferences().commands());

        scenario.maxCommands(40);
        assertEquals(40, defined().preferences().commands());
    }

    @Test
    void outcomesAreComparedOnlyForAList() {
        assertFalse(selfChecks().contains("isolation"));

        scenario.commandsInOrder(shop, client -> "open", client -> "close");
        assertTrue(selfChecks().containsAll(List.of("isolation", "atomicity", "survives-restart")));
    }

    @Test
    void aPropertyReplacesTheSelfCheckWithItsId() {
        scenario.commandsInOrder(shop, client -> "open").always("isolation", states -> true);
        assertFalse(selfChecks().contains("isolation"));
        assertTrue(selfChecks().contains("atomicity"));
    }

    @Test
    void aCommandMayBeRetriedOnAnyOfItsReceiversButASessionStaysOnItsMachine() {
        scenario.clientsSend(random -> "buy");
        assertEquals(List.of("shop", "bank"), defined().receiversLike(new ClientEvent.Invoked(0, "c1", 1, "buy")));
        assertEquals(List.of("bank"),
                defined().receiversLike(new ClientEvent.Invoked(0, "c1", 1, "buy", ClientEvent.Role.SESSION)));
    }
}

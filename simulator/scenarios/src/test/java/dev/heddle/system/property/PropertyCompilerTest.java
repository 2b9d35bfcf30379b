package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.EventKind;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Program;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.system.definition.Definition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PropertyCompilerTest {
    private final ProcessScenario scenario = Scenario.processes(2, () -> {});

    private Definition defined() {
        return PropertyCompiler.define(ScenarioSpec.of(scenario), List.of());
    }

    @Test
    void theRecoveryPhaseLastsUntilTheLatestDeadline() {
        scenario.recoversWithin(Duration.ofSeconds(5)).eventually("done", Duration.ofSeconds(9), states -> true);
        assertEquals(Duration.ofSeconds(9), defined().recoveryPhase());
    }

    @Test
    void propertiesKeepTheirIdsAndTheirOrder() {
        Duration soon = Duration.ofSeconds(1);
        scenario.never("own", states -> false).client("ann", session -> {}).client("bob", session -> {}).check(
                Property.repliesToEachCommand(soon), Property.staysAvailable(soon), Property.repliesAreDurable(),
                Property.noLeaks(soon, 0), Property.linearizable(0, (state, command, reply) -> state));
        assertEquals(List.of("own", "client-assertions", "no-progress", "available", "replies-are-durable", "no-leaks",
                "linearizability"), defined().invariants.stream().map(Invariant::id).toList());
    }

    @Test
    void eachGeneralInvariantHasAConstant() {
        assertTrue(Stream.of(Property.BuiltIn.values()).map(Object::toString).toList()
                .containsAll(GeneralInvariants.all().stream().map(Invariant::id).toList()));
    }

    @Test
    void aForeignPropertyIsAnError() {
        scenario.check(new Property() {});
        assertThrows(IllegalArgumentException.class, this::defined);
    }

    @Test
    void anUpgradeAddsItsFaultAndLengthensOnlyTheDefaultTime() {
        scenario.upgradesFrom(Program.inJars("Main", "old.jar")).weight(EventKind.ROLL_BACK, 0);
        assertEquals(List.of("upgrade"), Faults.ids(defined().faults()));
        assertEquals(Map.of("roll-back", 0.0), defined().preferences().weights());
        assertEquals(Duration.ofSeconds(170).toNanos(), defined().preferences().limits().nanos());
        scenario.runsFor(Duration.ofSeconds(90));
        assertEquals(Duration.ofSeconds(90).toNanos(), defined().preferences().limits().nanos());
    }

    @Test
    void commandsForAnUnknownNodeAreAnError() {
        scenario.clientsSend(Scenario.process("other", arguments -> {}), random -> "go");
        assertThrows(IllegalArgumentException.class, this::defined);
    }
}

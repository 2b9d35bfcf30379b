package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.RandomStrategy;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.error.HookError;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Misuse of the scenario API is explained in one sentence. */
class WrongUseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            no node | a scenario needs at least one node: Scenario.of(node(…), …)
            two nodes of one name | two nodes are named 'counter'; names must be unique
            commands for an unknown node | clients send commands to 'other', which is not a node in the scenario; \
            add it to Scenario.of(…)
            a command that cannot be read back | a command cannot be written to schedules: Callback.run: a lambda \
            cannot be reconstructed from its fields; use a record, a case class or a static class
            a command without fields of its own | a command cannot be written to schedules: Object cannot be \
            reconstructed from its fields; use a record, a case class or a static class
            a command that throws | a command for counter threw java.lang.IllegalStateException: out of numbers
            a command that is null | a command for counter is null; return a message
            a service without an interface | a fake requires an interface, but java.util.ArrayList is a class; \
            access the service through an interface
            a property that throws | the property small threw java.lang.IndexOutOfBoundsException: Index: 1 Size: 1
            two properties of one name | two properties are named 'small'; names must be unique
            a property of an unknown node | a property reads 'other', which is not a node in the scenario (nodes: \
            counter); add it to Scenario.of(…)
            a field that does not exist | Counter has no field 'cuont' (fields: count)
            a reference to an unknown node | the scenario refers to the unknown node 'countr' (known nodes: counter)
            a node that is no actor | the factory for node 'counter' returned a java.lang.String; it must return a \
            new actor, a Behavior or Props
            no scenario | dev.heddle.scenarios.Wrong.wrong returned null; return Scenario.of(…)
            """)
    void misuseIsExplained(String mistake, String explanation) {
        assertEquals(explanation, explain(mistake).replaceAll(" \\(at .*\\)", ""));
    }

    private static String explain(String mistake) {
        try {
            Target target = Rig.target("Wrong", 1, NetworkKind.FIFO, Map.of("case", mistake));
            FuzzSettings settings = new FuzzSettings(target.workload(), 1, 9, Set.of(), Map.of());
            try (Coordinator coordinator =
                    new Coordinator(target, target.invariants(), RunOptions.on(NetworkKind.FIFO))) {
                Outcome outcome = coordinator.run(
                        1, new RandomStrategy(settings, new Rng(1)), StepListener.NONE);
                return outcome instanceof Outcome.Faulty faulty ? faulty.error().getMessage() : outcome.toString();
            }
        } catch (IllegalArgumentException | HookError refused) {
            return refused.getMessage();
        }
    }
}

package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Reset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CausalReductionsTest {
    private static List<String> candidates(Execution start, int index, Set<Move> faults) {
        return Reductions.of(start, faults).stream().flatMap(reduction -> reduction.candidates(start, index))
                .map(ReductionsTest::lines).toList();
    }

    @Test
    void anEventIsRemovedWithItsEffects() {
        Execution start = ReductionsTest.execution(
                "fire n1 T #1 @n1", "crash n3", "deliver n1 -> n2 A #1 @n2 <0", "crash n2");

        assertTrue(candidates(start, 0, Set.of()).contains("crash n3; crash n2"));
    }

    @Test
    void aResetReplacesEarlierDeliveriesIfResetsAreAllowed() {
        Execution start = ReductionsTest.execution("fire n1 T #1 @n1", "fire n1 T #2 @n1",
                "deliver n1 -> n2 A #1 @n2 <0", "deliver n1 -> n2 B #1 @n2 <1");

        assertTrue(candidates(start, 3, Faults.moves(Set.of(Reset.KIND), Map.of()))
                .contains("fire n1 T #1; reset n1 -> n2; fire n1 T #2; deliver n1 -> n2 B #1"));
        assertEquals(start.events(), new CausalReductions(Set.of()).overtaking(start, 3));
    }
}

package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.Pressure.Served;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PressureTest {
    private static final Served NO_ACTIONS = new Served(0, 0);

    @Test
    void theLineGivesAverages() {
        Pressure one = new Pressure(1, 1, 2, 3, new Served(100, 60), new Served(2, 1));
        Pressure sum = one.plus(new Pressure(1, 1, 3, 0, new Served(50, 20), NO_ACTIONS));

        assertEquals(Optional.of("per execution: 2.5 changes of leader, 1.5 restarts, 40.0 of 75.0 requests served,"
                + " 0.5 of 1.0 operator's actions done"), sum.line());
        assertEquals(List.of(), sum.weaknesses(true));
        assertEquals(Optional.empty(), Pressure.NONE.line());
    }

    @Test
    void aSystemThatHardlyServesIsNamedOnlyIfItsCommandsExpectReplies() {
        Pressure pressure = new Pressure(10, 10, 5, 5, new Served(1000, 49), NO_ACTIONS);

        assertTrue(pressure.weaknesses(true).get(0).startsWith("the system was hardly ever serving"));
        assertEquals(List.of(), pressure.weaknesses(false));
    }

    @Test
    void aLeaderThatNeverChangesIsNamedOnlyIfThereIsOne() {
        Served requests = new Served(10, 10);

        assertTrue(new Pressure(10, 10, 0, 5, requests, NO_ACTIONS).weaknesses(true).get(0)
                .startsWith("the leader never changed"));
        assertEquals(List.of(), new Pressure(10, 2, 0, 5, requests, NO_ACTIONS).weaknesses(true));
    }
}

package dev.heddle.harness.world.phase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhasesTest {
    private static final long STEP_NANOS = 10;
    private static final long RECOVERY_NANOS = 500;

    private long nowNanos;
    private long deliveries;
    private final Phases phases = new Phases(() -> nowNanos, () -> deliveries);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # from         | becomeReady | beginRecovery  | passRound      | beginNextRound
            STARTUP        | FAULTS      | EARLY_RECOVERY |                |
            FAULTS         |             | RECOVERY       |                |
            RECOVERY       |             |                | BETWEEN_ROUNDS |
            EARLY_RECOVERY | RECOVERY    |                |                |
            BETWEEN_ROUNDS |             |                |                | FAULTS
            """)
    void onlyTheseTransitionsExist(Phase from, Phase ready, Phase recovering, Phase passed, Phase nextRound) {
        assertTransition(from, phases::becomeReady, ready);
        assertTransition(from, () -> phases.beginRecovery(RECOVERY_NANOS), recovering);
        assertTransition(from, phases::passRound, passed);
        assertTransition(from, phases::beginNextRound, nextRound);
        assertTransition(from, phases::reset, Phase.STARTUP);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # phase        | ready | before recovery | recovering | between rounds
            STARTUP        | false | true            | false      | false
            FAULTS         | true  | true            | false      | false
            RECOVERY       | true  | false           | true       | false
            EARLY_RECOVERY | false | false           | true       | false
            BETWEEN_ROUNDS | true  | false           | false      | true
            """)
    void queriesFollowFromThePhase(Phase phase, boolean ready, boolean before, boolean recovering, boolean between) {
        enter(phase);
        assertEquals(List.of(ready, before, recovering, between),
                List.of(phases.isReady(), phases.isBeforeRecovery(), phases.isRecovering(), phases.isBetweenRounds()));
    }

    @Test
    void theStartupDoesNotCountTowardsTheFirstRound() {
        deliver();
        assertRoundLength(0);
        phases.becomeReady();
        deliver();
        assertRoundLength(1);
    }

    @Test
    void aRoundLastsUntilTheNextBegins() {
        enter(Phase.FAULTS);
        deliver();
        phases.beginRecovery(RECOVERY_NANOS);
        deliver();
        phases.passRound();
        deliver();
        assertRoundLength(3);
        phases.beginNextRound();
        assertRoundLength(0);
    }

    @Test
    void theTimesOfARecoveryPhaseBelongToItsRound() {
        enter(Phase.FAULTS);
        deliver();
        phases.beginRecovery(RECOVERY_NANOS);
        deliver();
        assertEquals(STEP_NANOS + RECOVERY_NANOS, phases.recoveryDeadlineNanos());
        phases.passRound();
        assertEquals(STEP_NANOS, phases.recoveryBeginNanos());
        phases.beginNextRound();
        assertEquals(0, phases.recoveryBeginNanos());
    }

    @Test
    void aRequestToContinueHoldsForOneRound() {
        enter(Phase.FAULTS);
        phases.continueAfterRecovery();
        phases.beginRecovery(RECOVERY_NANOS);
        assertTrue(phases.continuesAfterRecovery());
        phases.passRound();
        phases.beginNextRound();
        assertFalse(phases.continuesAfterRecovery());

        phases.continueAfterRecovery();
        phases.reset();
        assertFalse(phases.continuesAfterRecovery());
    }

    private void assertTransition(Phase from, Runnable transition, Phase expected) {
        enter(from);
        if (expected == null) {
            assertThrows(IllegalStateException.class, transition::run);
            assertEquals(from, phases.current());
        } else {
            transition.run();
            assertEquals(expected, phases.current());
        }
    }

    private void assertRoundLength(long steps) {
        assertEquals(List.of(steps, steps, steps * STEP_NANOS),
                List.of(phases.stepsInRound(), phases.deliveriesInRound(), phases.roundElapsedNanos()));
    }

    private void enter(Phase phase) {
        Runnable beginRecovery = () -> phases.beginRecovery(RECOVERY_NANOS);
        List<Runnable> path = switch (phase) {
            case STARTUP -> List.of();
            case FAULTS -> List.of(phases::becomeReady);
            case RECOVERY -> List.of(phases::becomeReady, beginRecovery);
            case EARLY_RECOVERY -> List.of(beginRecovery);
            case BETWEEN_ROUNDS -> List.of(phases::becomeReady, beginRecovery, phases::passRound);
        };
        phases.reset();
        path.forEach(Runnable::run);
    }

    private void deliver() {
        phases.countStep();
        deliveries++;
        nowNanos += STEP_NANOS;
    }
}

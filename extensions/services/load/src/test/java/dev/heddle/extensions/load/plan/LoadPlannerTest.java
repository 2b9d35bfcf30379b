package dev.heddle.extensions.load.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.trial.Priority;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LoadPlannerTest {
    private static final Disturbance SLOW = new Disturbance.StaysSlow("db");
    private static final Disturbance.Sequence CRASH = new Disturbance.Sequence(
            "db crashes", List.of(new Disturbance.TimedFault("crash", new Crash("db"), Duration.ofSeconds(30))));

    private final LoadPlanner planner = new LoadPlanner(List.of(SLOW), List.of(CRASH), 1);

    @Test
    void eachTrialIsABatchAndTheRequiredOnesComeFirst() {
        assertEquals(List.of(SLOW), planner.batch(0).orElseThrow().trials());
        assertEquals(List.of(CRASH), planner.batch(1).orElseThrow().trials());
        assertEquals(List.of(Priority.REQUIRED, Priority.OPTIONAL), List.of(planner.priority(0), planner.priority(1)));
        assertEquals(Ledger.of(new Claim.UnderLoad("db stays slow"), LedgerEntry.requiredIn(0)),
                planner.requiredTrials());
    }

    @Test
    void randomFaultsBecomeEverRarer() {
        assertEquals(List.of(2L, 3L, 6L, 11L, 18L),
                LongStream.range(2, 20).filter(number -> planner.batch(number).isPresent()).boxed().toList());
    }

    @Test
    void randomFaultsDependOnlyOnTheSeedAndTheNumber() {
        assertEquals(planner.batch(6).orElseThrow().trials(),
                new LoadPlanner(List.of(SLOW), List.of(CRASH), 1).batch(6).orElseThrow().trials());
    }

    @Test
    void withoutALastingFaultThereIsNoTrial() {
        assertEquals(Optional.empty(), new LoadPlanner(List.of(), List.of(), 1).batch(0));
    }
}

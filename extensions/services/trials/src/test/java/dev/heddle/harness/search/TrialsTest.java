package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.extensions.trials.Trials;
import dev.heddle.extensions.trials.plan.sweep.CallSurvey;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.search.trial.BatchRunner;
import dev.heddle.harness.search.trial.RecordingReporter;
import dev.heddle.harness.search.trial.TrialContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the order and the cost of the sweep's trials, and that sharing an execution hides no failure. */
class TrialsTest {

    private final Forwarder target = new Forwarder();
    private final RecordingReporter reporter = new RecordingReporter();
    private final List<String> failures = reporter.reported;
    /** The cells with a result, in the order in which they were recorded. */
    private final List<Matrix.Cell> results = new ArrayList<>();

    private final Set<Stage> plannedStages = new HashSet<>();

    private void runFirstBatch(int trials, String... moves) {
        SearchOptions options =
                target.options(SweepLimits.ofTrials(trials, Integer.MAX_VALUE), 1, TimeBudget.UNLIMITED, 1);
        Set<FaultKind> faults =
                Stream.of(moves).flatMap(move -> Faults.ofMove(move).stream()).collect(Collectors.toSet());
        FuzzSettings settings = new FuzzSettings(
                target.workload(), 1, -1, faults, Map.of(), FuzzSettings.ROLLOUT_GAP, options.settings().sweep());
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), options.run())) {
            TrialContext context = new TrialContext(new Checker(coordinator), settings, 1, reporter);
            BatchRunner.run(CallSurvey.run(context).orElseThrow().batch(0).orElseThrow(), context);
        }
        List<Matrix.Cell> cells =
                reporter.recorded.stream().flatMap(entries -> entries.matrix().cells().stream()).toList();
        cells.forEach(cell -> plannedStages.add(cell.row().stage()));
        cells.stream().filter(cell -> cell.status() != TrialStatus.NOT_TRIED).forEach(results::add);
    }

    private List<TrialStatus> statuses() {
        return results.stream().map(Matrix.Cell::status).toList();
    }

    @Test
    void oneSurveyIsEnoughAndTrialsShareAStartAndARecoveryPhase() {
        runFirstBatch(100, "drop");
        assertEquals(Collections.nCopies(4, TrialStatus.PASSED), statuses());
        assertEquals(List.of(2, 2), List.of(target.starts, target.recoveries));
    }

    @Test
    void aLaterRequestDoesNotHideAStall() {
        target.needed = "Debit";
        target.catchesUp = true;
        runFirstBatch(100, "drop");
        assertEquals(List.of("'lost before' at n* -> n*: Debit for Pay"), failures);
    }

    @Test
    void aFailureAfterAllTrialsWereJudgedIsStillReported() {
        target.needed = "Reserve";
        target.failsLate = true;
        target.failsLast = true;
        runFirstBatch(1, "drop");
        assertEquals(List.of("'lost before' at n* -> n*: Reserve for Pay"), failures);
    }

    @Test
    void theMatrixOfAFailedSearchDoesNotDependOnTheWorkers() {
        List<Ledger> ledgers = new ArrayList<>();
        for (int jobs : List.of(1, 4)) {
            SearchOptions options = target.options(SweepLimits.ofTrials(1, 100), 200, TimeBudget.UNLIMITED, jobs);
            ledgers.add(new Search(() -> {
                Forwarder own = new Forwarder();
                own.needed = "Reserve";
                return own;
            }, options).extendedBy(List.of(new Trials())).run(SearchSetup.NO_TICK).tally().ledger());
        }
        assertEquals(ledgers.get(0), ledgers.get(1));
    }

    @Test
    void aLateFailureIsTracedToItsTrialAndTheOthersStillPass() {
        target.needed = "Debit";
        target.failsLate = true;
        runFirstBatch(100, "drop");
        assertEquals(List.of("'lost before' at n* -> n*: Debit for Pay"), failures);
        assertEquals(List.of(TrialStatus.PASSED, TrialStatus.PASSED, TrialStatus.PASSED, TrialStatus.FAILED),
                statuses().stream().sorted().toList());
    }

    @Test
    void aCallThatOnlyTheFirstRequestMakesGetsAFreshStart() {
        target.forwards = number -> number == 1;
        runFirstBatch(100, "drop");
        assertEquals(Collections.nCopies(4, TrialStatus.PASSED), statuses());
    }

    @Test
    void anotherFaultReplacesOneThatMisses() {
        target.forwards = number -> target.starts != 2;
        runFirstBatch(1, "drop", "crash");
        assertEquals(List.of(TrialStatus.NOT_REACHED, TrialStatus.PASSED), statuses());
    }

    @Test
    void requestsComeBeforePollsAndPollsBeforeTheStartup() {
        target.migrations = 1;
        runFirstBatch(100, "drop", "crash");
        List<Stage> stages = results.stream().map(cell -> cell.row().stage()).toList();
        assertEquals(List.of(Stage.REQUEST, Stage.POLL, Stage.STARTUP), stages.stream().distinct().toList());
        assertEquals(stages.stream().sorted().toList(), stages);
        assertEquals(4, results.stream().limit(4).map(Matrix.Cell::row).distinct().count());
    }

    @Test
    void aMigrationToolCountsAsAFewCalls() {
        target.migrations = 26;
        runFirstBatch(100, "drop");
        assertEquals(List.of("MigrateA", "MigrateI", "MigrateQ", "MigrateZ"), results.stream().map(Matrix.Cell::row)
                .filter(row -> row.stage() == Stage.STARTUP).map(row -> row.site().id().route().purpose()).toList());
    }

    @Test
    void aTrialsFailureIsReportedEvenIfARandomExecutionFailsSooner() {
        List<List<String>> found = new ArrayList<>();
        for (int jobs : List.of(1, 2, 5)) {
            SearchOptions options = target.options(SweepLimits.ofTrials(4, 100), 200, TimeBudget.UNLIMITED, jobs);
            found.add(SearchSetup.bytes(new Search(() -> {
                Forwarder own = new Forwarder();
                own.needed = "Audit";
                return own;
            }, options).extendedBy(List.of(new Trials())).run(SearchSetup.NO_TICK)));
        }
        assertTrue(found.get(0).get(0).startsWith("0 arrives"), found::toString);
        assertEquals(Collections.nCopies(3, found.get(0)), found);
    }

    private void retryAfterMinutes(String call) {
        target.needed = call;
        target.failsLate = true;
        target.retryNanos = TimeUnit.MINUTES.toNanos(3);
    }

    @Test
    void aRetryThatComesAfterItsTrialStillGetsASecondFault() {
        retryAfterMinutes("Debit");
        runFirstBatch(100, "drop");
        assertEquals(Collections.nCopies(4, TrialStatus.PASSED), statuses());
        assertTrue(plannedStages.contains(Stage.RETRY), plannedStages::toString);
    }

    @Test
    void aRetryIsAwaitedEvenIfTheLastTrialMissesItsCall() {
        retryAfterMinutes("Reserve");
        target.forwards = number -> number == 1;
        List<Integer> retriesAtStart = new ArrayList<>();
        target.onStart = number -> retriesAtStart.add(target.retries);
        runFirstBatch(2, "drop");
        assertEquals(List.of(0, 0, 1), retriesAtStart.subList(0, 3));
    }
}

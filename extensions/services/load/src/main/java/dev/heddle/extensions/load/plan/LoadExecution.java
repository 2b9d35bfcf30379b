package dev.heddle.extensions.load.plan;

import dev.heddle.extensions.load.verdict.LoadJudge;
import dev.heddle.extensions.load.verdict.LoadVerdict;
import dev.heddle.extensions.load.verdict.LoadWatch;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.command.StatedLoad;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.check.Health;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineClock;
import dev.heddle.harness.run.routine.Startup;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.SurveyedPlanner;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.load.LoadShape;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An execution under load: it starts the system, warms it up, disturbs it, and lets it recover. The survey is such an
 * execution without faults. It shows that the system keeps up, and which services it calls.
 */
public final class LoadExecution {
    /** The time for which the survey goes on after the warm-up. */
    private static final Duration SURVEY_TIME = Duration.ofSeconds(45);

    /** The length of the load until the execution has shown how much of it was needed. */
    private static final Duration UNLIMITED = Duration.ofDays(100);

    private static final long MAX_DELIVERIES_PER_WAIT = 3_000_000;

    private static final Claim SUSTAINED = new Claim.LoadWithoutFaults();

    private final TrialContext context;
    private final Disturbance disturbance;
    private final StatedLoad load;

    /** The ways in which an execution under load can end. */
    private enum LoadResult {
        PASSED,
        FAILED,
        /** The system has not kept up even without a fault. */
        OVERLOADED,
        UNDECIDED
    }

    private LoadExecution(TrialContext context, Disturbance disturbance) {
        this.context = context;
        this.disturbance = disturbance;
        load = context.settings().workload().load().orElseThrow();
    }

    /** Runs the load without faults, and returns the planner of the faults; see {@link SurveyedPlanner}. */
    public static Optional<Planner> survey(TrialContext context) {
        LoadResult result = new LoadExecution(context, new Disturbance.NoFault(SURVEY_TIME)).run();
        if (result == LoadResult.FAILED) {
            obstruct(context, "the load causes a failure even without a fault, so no fault was tried under it; fix that"
                    + " failure, or lower the load");
        } else if (result == LoadResult.UNDECIDED) {
            obstruct(context, "the load has no result even without a fault, because " + obstacleIn(context));
        }
        if (result != LoadResult.PASSED) {
            return Optional.of(Planner.NONE);
        }
        String served = watchWith(LoadWatch.Result.SUSTAINED, context).map(LoadWatch::sustainedLoad).orElse("");
        LoadPlanner planner = LoadPlanner.of(context.world(), context.settings(), context.seed());
        context.reporter()
                .record(planner.requiredTrials()
                        .plus(Ledger.of(SUSTAINED, LedgerEntry.of(TrialStatus.PASSED, served))));
        return Optional.of(planner);
    }

    private static void obstruct(TrialContext context, String reason) {
        context.reporter().record(Ledger.of(SUSTAINED, LedgerEntry.obstructedBy(reason)));
    }

    private static String obstacleIn(TrialContext context) {
        if (context.world().load().flow().isEmpty()) {
            return "the system did not come up";
        }
        return LoadWatch.of(context.coordinator()).filter(watch -> watch.result() != LoadWatch.Result.OPEN)
                .map(LoadWatch::reason).orElse("the system was too busy for time to pass; lower the load");
    }

    private static Optional<LoadWatch> watchWith(LoadWatch.Result result, TrialContext context) {
        return LoadWatch.of(context.coordinator()).filter(watch -> watch.result() == result);
    }

    /** Runs a trial with faults. */
    static Attempt<Disturbance> trial(TrialContext context, Disturbance disturbance) {
        LoadResult result = new LoadExecution(context, disturbance).run();
        World world = context.world();
        TrialStatus status = world.faultFree() ? TrialStatus.NO_EFFECT : statusOf(result);
        if (result == LoadResult.UNDECIDED && watchWith(LoadWatch.Result.NOT_RECOVERED, context).isPresent()) {
            // The reference without faults has failed. As an execution of the search, it gets a schedule.
            Duration length = Duration.ofNanos(world.nowNanos() - world.load().flow().orElseThrow().beginNanos());
            new LoadExecution(context, new Disturbance.NoFault(length)).run();
        }
        return Attempt.of(disturbance, status).recording(Ledger.of(new Claim.UnderLoad(disturbance.words()), status));
    }

    private static TrialStatus statusOf(LoadResult result) {
        return switch (result) {
            // An overload stands against the load itself, and no further trial of this fault would help.
            case PASSED, OVERLOADED -> TrialStatus.PASSED;
            case FAILED -> TrialStatus.FAILED;
            case UNDECIDED -> TrialStatus.UNDECIDED;
        };
    }

    /** Runs the execution, and reports what it finds. */
    private LoadResult run() {
        Outcome outcome = context.run(this::steps);
        LoadResult result;
        try {
            result = outcome instanceof Outcome.Passed ? judge() : report(outcome);
        } catch (HookError inReference) {
            result = report(new Outcome.Faulty(inReference));
        }
        context.reporter().keepEvidence();
        return result;
    }

    private Routine steps(World world) {
        RoutineClock clock = new RoutineClock(world, MAX_DELIVERIES_PER_WAIT);
        return Startup.followedBy(world, clock, () -> underLoad(world, clock));
    }

    private Routine underLoad(World world, RoutineClock clock) {
        // A whole second is easier to read in a schedule.
        long beginSeconds = TimeUnit.NANOSECONDS.toSeconds(clock.nowNanos()) + TrialDurations.AFTER_STARTUP.toSeconds();
        Duration warmUp = load.ramp().plus(LoadWatch.BASELINE).plus(load.goal().timeout());
        Routine faults = Routine.later(() -> disturbance.play(world, clock));
        int recoveryMillis =
                (int) Math.max(context.coordinator().target().recoveryMillis(), load.goal().deadline().toMillis());
        return Routine.of(clock.pauseUntil(TimeUnit.SECONDS.toNanos(beginSeconds)),
                unlessGivenUp(clock, clock.perform(() -> new Load(new LoadShape(load.rate(), load.ramp(), UNLIMITED)))),
                clock.pause(warmUp), unlessGivenUp(clock, faults), clock.beginRecovery(recoveryMillis));
    }

    private static Routine unlessGivenUp(RoutineClock clock, Routine routine) {
        return Routine.later(() -> clock.hasGivenUp() ? Routine.NOTHING : routine);
    }

    /** Unlike other findings, a missed recovery ends the search, because further trials would be slow to repeat it. */
    private LoadResult judge() {
        Optional<LoadVerdict> verdict = context.coordinator().judge(LoadJudge.class).verdict();
        Optional<Violation> violation = verdict.flatMap(LoadVerdict::violation);
        if (violation.isPresent()) {
            return report(Outcome.Violated.ofLiveness(violation.get()));
        }
        Health.of(context.coordinator()).findings().forEach(finding -> context.reporter().report(finding, words()));
        Optional<String> overload = verdict.flatMap(LoadVerdict::overload);
        overload.ifPresent(reason -> obstruct(context, reason));
        if (!context.world().phases().isRecovering()) {
            return LoadResult.UNDECIDED;
        }
        if (overload.isPresent()) {
            return LoadResult.OVERLOADED;
        }
        // Without a verdict, the property is skipped, and the load only serves the other properties.
        return verdict.filter(LoadVerdict::isUndecided).isPresent() ? LoadResult.UNDECIDED : LoadResult.PASSED;
    }

    private LoadResult report(Outcome failure) {
        context.reporter().hold(failure, words()).report();
        return failure.defect().isPresent() ? LoadResult.UNDECIDED : LoadResult.FAILED;
    }

    private String words() {
        return "under load, " + disturbance.words();
    }
}

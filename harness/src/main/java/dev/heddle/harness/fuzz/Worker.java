package dev.heddle.harness.fuzz;

import dev.heddle.harness.event.At;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.NumberedExecution;
import dev.heddle.harness.run.ReplayCost;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.FuzzSettings;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.world.Census;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** A worker that runs one search thread's executions, with its own coordinator and target. */
final class Worker {
    /** The census takes a stack trace for each actor and timer, so a long search samples its later executions. */
    private static final int EXECUTIONS_WITH_CENSUS = 100;
    private static final int CENSUS_INTERVAL = 17;

    private final SearchOptions options;
    private final ExecutionProfiler profiler;
    private final Heartbeat heartbeat = new Heartbeat();
    /** The settings with the workload of the worker's own target, since workers may have separate class loaders. */
    private FuzzSettings settings;
    private volatile Coordinator coordinator;
    private volatile long current = -1;
    private volatile Tally tally = Tally.NONE;

    Worker(SearchOptions options, ExecutionProfiler profiler) {
        this.options = options;
        this.profiler = profiler;
    }

    /** Runs executions until the supplier returns a negative number. */
    void run(Target target, LongSupplier numbers, Consumer<FailingExecution> failures) {
        settings = options.settings().withWorkload(target.workload());
        List<Invariant> invariants = target.invariants(options.invariants());
        boolean forbidsLeaks = invariants.stream().map(Invariant::id).anyMatch(Census.INVARIANT::equals);
        try (Coordinator own = new Coordinator(target, invariants, options.run())) {
            coordinator = own;
            heartbeat.of(own);
            for (long i = numbers.getAsLong(); i >= 0; i = numbers.getAsLong()) {
                own.world().census().enable(forbidsLeaks || i < EXECUTIONS_WITH_CENSUS || i % CENSUS_INTERVAL == 0);
                execute(i).ifPresent(failures);
            }
        }
    }

    private Optional<FailingExecution> execute(long number) {
        current = number;
        tally = tally.plus(new Tally(1, 0, 0, 0, SearchStatistics.NONE, 0));
        Outcome outcome = run(new NumberedExecution(options.header().seed(), number));
        Optional<FailingExecution> failure =
                outcome instanceof Outcome.Passed ? Optional.empty() : Optional.of(asFailure(outcome));
        List<ClientEvent> events = coordinator.world().clients();
        long replies = events.stream().filter(ClientEvent.Replied.class::isInstance).count();
        tally = tally.plus(new Tally(0, coordinator.world().deliveries(), events.size() - replies, replies,
                SearchStatistics.ofLast(coordinator, failure.map(FailingExecution::signature).orElse("")), 0));
        return failure;
    }

    private Outcome run(NumberedExecution execution) {
        try {
            return profiler.profile(coordinator.world(), () -> execution.run(coordinator, settings, StepListener.NONE));
        } catch (HookError error) {
            return new Outcome.Faulty(error);
        }
    }

    /** Returns the current execution as a failure. Other threads may call this only while the worker is hung. */
    private FailingExecution asFailure(Outcome outcome) {
        Header h = options.header();
        try {
            Header own =
                    h.withSeed(coordinator.world().seed()).withServers(coordinator.world().port().servers().values())
                            .withViolation(outcome instanceof Outcome.Violated v ? v.violation().shape() : "");
            Schedule schedule = new Schedule(own, coordinator.events());
            if (!(outcome instanceof Outcome.Violated violated)) {
                return new FailingExecution(current, outcome, schedule);
            }
            String step = violated.liveness() ? "" : coordinator.lastStep();
            FailureSignature signature = FailureSignature.of(violated.violation(), step, schedule);
            return new FailingExecution(current, outcome, schedule, signature.toString(), ReplayCost.of(coordinator));
        } catch (HookError unwritable) {
            return new FailingExecution(current, new Outcome.Faulty(unwritable), new Schedule(h, List.of()));
        }
    }

    /**
     * Aborts the current execution, and returns it as a failure. Omits the events if formatting them also hangs.
     *
     * @param upcoming the number assigned to the failure if the worker hangs before its first execution
     */
    FailingExecution hung(UncontrolledBehavior uncontrolled, long upcoming) {
        Outcome outcome = new Outcome.Unsupported(hasBegun() ? coordinator.diagnose(uncontrolled) : uncontrolled);
        FailingExecution bare = new FailingExecution(hasBegun() ? current : upcoming, outcome,
                new Schedule(options.header(), List.of()));
        try {
            return hasBegun() ? HangGuard.call(() -> asFailure(outcome), () -> 1) : bare;
        } catch (Exception unwritable) {
            return bare;
        } finally {
            if (coordinator != null) {
                coordinator.world().threads().abort();
            }
        }
    }

    /**
     * Counts a hung execution as abandoned if it blocked on an unsimulated lock after a preemption, without a deadlock.
     * The target is not to blame for that. Returns false for any other hang.
     */
    boolean tryAbandon(FailingExecution hung) {
        boolean inconclusive = hung.outcome() instanceof Outcome.Unsupported unsupported
                && unsupported.uncontrolled().blockedThread().isPresent()
                && hung.schedule().events().stream().map(At::plain).anyMatch(Preempt.class::isInstance);
        if (inconclusive) {
            tally = tally.plus(new Tally(0, 0, 0, 0, SearchStatistics.ofAbandoned(coordinator.world()), 0));
        }
        return inconclusive;
    }

    /** Returns true if the worker has started its first execution. */
    boolean hasBegun() {
        return current >= 0;
    }

    Watchdog.Progress progress() {
        return Watchdog.Progress.ofSteps(heartbeat);
    }

    /** Returns the running totals. Any thread may call this method. */
    Tally tally() {
        return tally;
    }
}

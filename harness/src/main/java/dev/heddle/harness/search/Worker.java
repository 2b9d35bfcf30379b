package dev.heddle.harness.search;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionCancelled;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.BatchRunner;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/** A worker that runs one search thread's jobs, with its own coordinator and target. */
final class Worker {
    private final SearchOptions options;
    private final ExecutionProfiler profiler;
    private final Supervisor supervisor;
    private final Heartbeat heartbeat = new Heartbeat();
    /** The failures that are being traced to a trial, latest first. */
    private final Deque<JobReporter.Unconfirmed> unconfirmed = new ConcurrentLinkedDeque<>();

    private volatile Optional<Coordinator> coordinator = Optional.empty();
    /** The reporter of the running job, or of the last one. */
    private volatile Optional<JobReporter> current = Optional.empty();

    private volatile boolean busy;

    Worker(SearchOptions options, ExecutionProfiler profiler, Supervisor supervisor) {
        this.options = options;
        this.profiler = profiler;
        this.supervisor = supervisor;
    }

    /** Runs jobs until none is left. */
    void run(Target target, JobQueue jobs) throws InterruptedException {
        // Workers may have separate class loaders, so each needs the workload of its own target.
        FuzzSettings settings = options.settings().withWorkload(target.workload());
        try (Coordinator own = new Coordinator(target, target.invariants(options.invariants()), options.run())) {
            coordinator = Optional.of(own);
            heartbeat.of(own);
            own.cancelIf(() -> supervisor.cancels(current.orElseThrow().job()));
            own.onFailedStart(start -> supervisor.startFailed(current.orElseThrow().job(), start));
            Checker checker = new Checker(own);
            JobReporter.Sources sources = new JobReporter.Sources(checker, options.header(), profiler);
            for (Optional<Job> next = jobs.take(); next.isPresent(); next = jobs.take()) {
                JobReporter reporter = new JobReporter(next.get(), sources, supervisor, unconfirmed);
                current = Optional.of(reporter);
                long stepsBefore = own.totalSteps();
                run(next.get().batch(), new TrialContext(checker, settings, options.header().seed(), reporter));
                jobs.finish(next.get(), own.totalSteps() - stepsBefore);
            }
        }
    }

    private void run(Batch<?> batch, TrialContext context) {
        busy = true;
        try {
            BatchRunner.run(batch, context);
        } catch (ExecutionCancelled cancelled) {
            // Its properties were not decided, so its remarks are no evidence.
            context.world().port().takeRemarks();
        }
        busy = false;
    }

    /** Reports the failures that the search had no time to simplify. Any thread may call this method. */
    void reportUnconfirmed() {
        unconfirmed.forEach(JobReporter.Unconfirmed::reportAsItIs);
    }

    /**
     * Aborts the current execution, and returns it as a failure. Omits the events if formatting them also hangs.
     *
     * @param upcoming the number assigned to the failure if the worker hangs before its first execution
     */
    FailingExecution hung(UncontrolledBehavior uncontrolled, long upcoming) {
        Optional<JobReporter> reporter = current;
        busy = false;
        try {
            if (reporter.isEmpty()) {
                return withoutEvents(upcoming, new Outcome.Unsupported(uncontrolled));
            }
            return withEvents(reporter.get(),
                    new Outcome.Unsupported(coordinator.orElseThrow().diagnose(uncontrolled)));
        } finally {
            coordinator.ifPresent(hanging -> hanging.abort(uncontrolled));
        }
    }

    private FailingExecution withEvents(JobReporter reporter, Outcome outcome) {
        try {
            return HangGuard.call(() -> reporter.asRandomFailure(outcome, ""), () -> 1);
        } catch (Exception unwritable) {
            return withoutEvents(reporter.job().id().number(), outcome);
        }
    }

    private FailingExecution withoutEvents(long number, Outcome outcome) {
        return new FailingExecution(number, outcome, new Schedule(options.header(), List.of()));
    }

    /**
     * Returns true if an execution blocked on an unsimulated lock after a preemption or a fault, without a deadlock.
     * The target is not to blame for that, and other executions may be unaffected.
     */
    static boolean isBlockedByChance(FailingExecution hung) {
        return hung.outcome() instanceof Outcome.Unsupported unsupported
                && unsupported.uncontrolled().blockedThread().isPresent()
                && hung.schedule().events().stream().map(At::plain)
                        .anyMatch(event -> event instanceof Preempt || !event.faultFree());
    }

    /** Returns true if the current execution has gone past a violation, after which it may do anything. */
    boolean isPastViolation() {
        return coordinator.filter(own -> !own.passedViolations().isEmpty()).isPresent();
    }

    /** Counts the current execution, which is {@linkplain #isBlockedByChance blocked}. */
    void countAbandoned() {
        current.orElseThrow().countAbandoned();
    }

    /** Returns the running job or the last one, or empty if the target is still being opened. */
    Optional<Job> job() {
        return current.map(JobReporter::job);
    }

    Optional<Job> runningJob() {
        return busy ? job() : Optional.empty();
    }

    Watchdog.Progress progress() {
        return Watchdog.Progress.ofSteps(heartbeat);
    }
}

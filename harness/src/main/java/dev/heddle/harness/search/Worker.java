package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.Sweep;
import dev.heddle.harness.search.sweep.SweepContext;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** A worker that runs one search thread's executions, with its own coordinator and target. */
final class Worker {
    private static final SearchCoverage SURVEYED =
            new SearchCoverage(Set.of(new Remark(Remark.Topic.SURVEYED, "")), RequestResults.NONE);

    private static final Tally ONE_STARTED = new Tally(1, 0, 0, 0, SearchStatistics.NONE, 0);

    private final SearchOptions options;
    private final ExecutionProfiler profiler;
    private final Sweep.Findings findings;
    private final Supervisor supervisor;
    private final Heartbeat heartbeat = new Heartbeat();
    /** The settings with the workload of the worker's own target, since workers may have separate class loaders. */
    private FuzzSettings settings;
    private volatile Coordinator coordinator;
    /** The number of the running batch or random execution. */
    private volatile long current = -1;
    private volatile Tally tally = Tally.NONE;

    /** The search, as a worker sees it. */
    interface Supervisor {
        /** Returns true if optional work with the given number may continue. */
        boolean needs(long number);

        /** Returns true if the search has ended at or before the execution with the given number. */
        boolean isSuperseded(long number);

        /** Returns true if the user has accepted the failures with the given signature. */
        boolean accepts(String signature);

        /** Returns the evidence that a pass needs beyond a tally. */
        MissingEvidence missing(Tally tally);

        void found(FailingExecution failing);
    }

    /**
     * The executions of one search thread. If its worker is abandoned, the next worker takes them over.
     *
     * @param numbers returns the next number, or a negative one at the end
     * @param mayPostpone true if random executions may wait for the trials that a pass needs
     * @param waiting the numbers whose batches are over, but whose random executions have not begun
     */
    record Duties(LongSupplier numbers, boolean mayPostpone, Queue<Long> waiting) {
        Duties(LongSupplier numbers, boolean mayPostpone) {
            this(numbers, mayPostpone, new ConcurrentLinkedQueue<>());
        }
    }

    Worker(SearchOptions options, ExecutionProfiler profiler, Sweep.Findings findings, Supervisor supervisor) {
        this.options = options;
        this.profiler = profiler;
        this.findings = findings;
        this.supervisor = supervisor;
    }

    /** Runs executions until there are no more numbers. */
    void run(Target target, Duties duties) {
        settings = options.settings().withWorkload(target.workload());
        List<Invariant> invariants = target.invariants(options.invariants());
        try (Coordinator own = new Coordinator(target, invariants, options.run())) {
            coordinator = own;
            heartbeat.of(own);
            Optional<Sweep> sweep = Optional.of(new SweepContext(own, settings, options.header().seed()))
                    .filter(context -> Sweep.appliesTo(own.world(), settings))
                    .map(context -> new Sweep(context, findings, new SweepListener()));
            Queue<Long> waiting = duties.waiting;
            // An abandoned worker may have left some.
            executeUncounted(waiting);
            for (long i = duties.numbers.getAsLong(); i >= 0; i = duties.numbers.getAsLong()) {
                if (waiting.isEmpty()) {
                    tally = tally.plus(ONE_STARTED);
                }
                runBatch(sweep, i);
                waiting.add(i);
                // The first execution decides which others a pass needs, so it cannot wait.
                boolean postpones = duties.mayPostpone && i > 0 && sweep.isPresent() && sweep.get().owesTrialsAfter(i);
                if (!postpones) {
                    executeAll(waiting);
                }
                if (i == 0) {
                    new OwedExecutions(settings, options.header().seed(), this::missing, this::execute).run();
                }
            }
            executeAll(waiting);
        }
    }

    private boolean mayContinue() {
        return supervisor.needs(current) && !supervisor.isSuperseded(current);
    }

    private MissingEvidence missing() {
        return mayContinue() ? supervisor.missing(tally) : MissingEvidence.NONE;
    }

    private void addUncounted(Matrix cells, Map<String, Long> signatures, SearchCoverage coverage) {
        tally = tally.plus(new Tally(0, 0, 0, 0, SearchStatistics.uncounted(cells, signatures, coverage), 0));
    }

    private void runBatch(Optional<Sweep> sweep, long number) {
        current = number;
        boolean surveyed = sweep.isEmpty() || profiler.profile(coordinator.world(), () -> sweep.get().prepare(number));
        if (surveyed && !tally.statistics().coverage().remarks().containsAll(SURVEYED.remarks())) {
            addUncounted(Matrix.EMPTY, Map.of(), SURVEYED);
        }
        if (surveyed && sweep.isPresent()) {
            sweep.get().run(number);
        }
    }

    /**
     * Runs and removes the waiting executions. The first has been counted already. It runs even if the time is up, so
     * that every search has an execution.
     */
    private void executeAll(Queue<Long> waiting) {
        if (!waiting.isEmpty()) {
            execute(waiting.remove());
        }
        executeUncounted(waiting);
    }

    private void executeUncounted(Queue<Long> waiting) {
        while (!waiting.isEmpty()) {
            long number = waiting.remove();
            // A superseded execution counts, because a trial has taken its place.
            if (supervisor.isSuperseded(number) || supervisor.needs(number)) {
                tally = tally.plus(ONE_STARTED);
                execute(number);
            }
        }
    }

    private final class SweepListener implements Sweep.Listener {
        @Override
        public boolean wantsMore() {
            return mayContinue();
        }

        @Override
        public Runnable capture(long batch, Outcome outcome, String trial) {
            // A trial has no irrelevant faults, so only its own signature can accept it.
            FailingExecution failing =
                    asFailure(batch, outcome, "sweep, " + trial, (signature, schedule) -> signature.toString());
            Tally last = tallyOfLast(failing.signature());
            return () -> {
                if (supervisor.isSuperseded(batch)) {
                    return;
                }
                supervisor.found(failing);
                if (supervisor.isSuperseded(batch)) {
                    // The trial takes the place of the random execution.
                    tally = tally.plus(last);
                } else if (batch == current) {
                    addUncounted(Matrix.EMPTY, last.statistics().signatures(), last.statistics().coverage());
                }
            };
        }

        @Override
        public void executed(Matrix cells) {
            addUncounted(cells, Map.of(), SearchCoverage.ofLast(coordinator));
        }
    }

    private void execute(OwedExecutions.Owed owed) {
        Outcome outcome = run(owed.execution(), owed.settings());
        if (outcome instanceof Outcome.Passed) {
            addUncounted(Matrix.EMPTY, Map.of(), SearchCoverage.ofLast(coordinator));
            return;
        }
        FailingExecution failing = asFailure(current, outcome, owed.purpose(), this::asListed);
        SearchStatistics last = SearchStatistics.ofLast(coordinator, failing.signature());
        addUncounted(Matrix.EMPTY, last.signatures(), last.coverage());
        supervisor.found(failing);
    }

    private void execute(long number) {
        if (supervisor.isSuperseded(number)) {
            return;
        }
        current = number;
        Outcome outcome = run(new NumberedExecution(options.header().seed(), number), settings);
        Optional<FailingExecution> failure = outcome instanceof Outcome.Passed ? Optional.empty()
                : Optional.of(asFailure(number, outcome, "", this::asListed));
        tally = tally.plus(tallyOfLast(failure.map(FailingExecution::signature).orElse("")));
        failure.ifPresent(supervisor::found);
    }

    private Tally tallyOfLast(String signature) {
        List<ClientEvent> events = coordinator.world().clients();
        long replies = events.stream().filter(ClientEvent.Replied.class::isInstance).count();
        return new Tally(0, coordinator.world().deliveries(), events.size() - replies, replies,
                SearchStatistics.ofLast(coordinator, signature), 0);
    }

    private Outcome run(NumberedExecution execution, FuzzSettings chosen) {
        try {
            return profiler.profile(coordinator.world(), () -> execution.run(coordinator, chosen, StepListener.NONE));
        } catch (HookError error) {
            return new Outcome.Faulty(error);
        }
    }

    /** Returns the current execution as a failure. Other threads may call this only while the worker is hung. */
    private FailingExecution asFailure(long number, Outcome outcome, String trial,
            BiFunction<FailureSignature, Schedule, String> naming) {
        Header h = options.header();
        try {
            Header own =
                    h.withSeed(coordinator.world().seed()).withServers(coordinator.world().port().servers().values())
                            .withViolation(outcome instanceof Outcome.Violated v ? v.violation().signature() : "");
            Schedule schedule = new Schedule(own, coordinator.events());
            if (!(outcome instanceof Outcome.Violated violated)) {
                return new FailingExecution(number, outcome, schedule);
            }
            String step = violated.liveness() ? "" : coordinator.lastStep();
            FailureSignature signature = FailureSignature.of(violated.violation(), step, schedule);
            return new FailingExecution(
                    number, outcome, schedule, naming.apply(signature, schedule), ReplayCost.of(coordinator), trial);
        } catch (HookError unwritable) {
            return new FailingExecution(number, new Outcome.Faulty(unwritable), new Schedule(h, List.of()));
        }
    }

    /** Returns the accepted signature that explains a failure, or else its own. */
    private String asListed(FailureSignature signature, Schedule schedule) {
        if (Retiming.namedFaults(schedule).isEmpty()) {
            return signature.toString();
        }
        return Stream.concat(Stream.of(signature), signature.withFewerFaults()).map(FailureSignature::toString)
                .filter(supervisor::accepts).findFirst().orElse(signature.toString());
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
            return hasBegun() ? HangGuard.call(() -> asFailure(current, outcome, "", this::asListed), () -> 1) : bare;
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
            tally = tally.plus(new Tally(0, 0, 0, 0, SearchStatistics.ofAbandoned(coordinator.world().nowNanos()), 0));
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

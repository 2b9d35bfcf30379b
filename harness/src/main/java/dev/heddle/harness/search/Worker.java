package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionCancelled;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.run.replay.Retiming;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.load.LoadSweep;
import dev.heddle.harness.search.serial.ListSweep;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.Sweep;
import dev.heddle.harness.search.sweep.SweepContext;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A worker that runs one search thread's executions, with its own coordinator and target. */
final class Worker {
    private static final Tally ONE_EXECUTION = new Tally(1, 0, 0, 0, SearchStatistics.NONE, 0);

    private final SearchOptions options;
    private final ExecutionProfiler profiler;
    private final SharedPlans plans;
    private final Supervisor supervisor;
    private final Heartbeat heartbeat = new Heartbeat();
    /** The failures of trials that are being repeated, latest first. */
    private final Deque<TrialFailure> unconfirmed = new ConcurrentLinkedDeque<>();
    /** The settings with the workload of the worker's own target, since workers may have separate class loaders. */
    private FuzzSettings settings;
    private volatile Coordinator coordinator;
    /** The running job, or the last one. */
    private volatile Optional<Job> current = Optional.empty();
    private volatile boolean busy;
    private volatile Tally tally = Tally.NONE;

    /** The search, as a worker sees it. */
    interface Supervisor {

        /** Returns true if a job may begin another execution or trial. */
        boolean needs(Job job);

        /** Returns true if a job must end at once. Called at every step. */
        boolean cancels(Job job);

        /** Returns true if the user has accepted the failures with the given signature. */
        boolean accepts(String signature);

        /** Returns the evidence that a pass needs beyond the results of the jobs with the number 0. */
        MissingEvidence missing();

        /** Receives the results that the worker does not add to its own tally. */
        void count(Job job, Tally results);

        /** Records a failure. Returns true if it ends the search. */
        boolean found(Job job, FailingExecution failing);
    }

    Worker(SearchOptions options, ExecutionProfiler profiler, SharedPlans plans, Supervisor supervisor) {
        this.options = options;
        this.profiler = profiler;
        this.plans = plans;
        this.supervisor = supervisor;
    }

    /** Runs jobs until none is left. */
    void run(Target target, JobQueue jobs) throws InterruptedException {
        settings = options.settings().withWorkload(target.workload());
        List<Invariant> invariants = target.invariants(options.invariants());
        try (Coordinator own = new Coordinator(target, invariants, options.run())) {
            coordinator = own;
            heartbeat.of(own);
            own.cancelIf(() -> supervisor.cancels(current.orElseThrow()));
            SweepContext context = new SweepContext(own, settings, options.header().seed());
            Sweep sweep = new Sweep(context, plans.sweep(), new SweepListener());
            ListSweep list = new ListSweep(context, plans.list(), new SweepListener());
            LoadSweep load = new LoadSweep(context, plans.load(), new SweepListener());
            for (Optional<Job> next = jobs.take(); next.isPresent(); next = jobs.take()) {
                current = next;
                if (target.mayHaveKnownDefects()) {
                    awaitInputs(next.get(), jobs);
                }
                busy = true;
                try {
                    run(next.get(), sweep, list, load);
                } catch (ExecutionCancelled cancelled) {
                    // Its properties were not decided, so its remarks are no evidence.
                    own.world().port().takeRemarks();
                }
                busy = false;
                jobs.finish(next.get());
            }
        }
    }

    private void awaitInputs(Job job, JobQueue jobs) throws InterruptedException {
        long needed = plans.avoidance().dependsOnAllBelow(job.number());
        if (job.kind() == Job.JobKind.RANDOM_EXECUTION && needed > 0) {
            jobs.awaitExecutionsBelow(needed);
        }
    }

    private void run(Job job, Sweep sweep, ListSweep list, LoadSweep load) {
        // Even without time, a survey can tell that the sweep does not apply.
        if (job.kind() != Job.JobKind.SURVEY && !supervisor.needs(job)) {
            return;
        }
        switch (job.kind()) {
            case LIST_SURVEY -> list.survey();
            case LIST_TRIALS -> list.run(job.number());
            case LOAD_SURVEY -> load.survey();
            case LOAD_TRIAL -> load.run(job.number());
            case SURVEY -> survey(job, sweep);
            case CONCURRENT_REQUESTS -> sweep.sendConcurrentRequests();
            case TRIALS -> sweep.run(job.number());
            case RANDOM_EXECUTION -> execute(job);
            case OWED_EXECUTIONS -> new OwedExecutions(settings, options.header().seed(),
                    () -> supervisor.needs(job) ? supervisor.missing() : MissingEvidence.NONE,
                    owed -> executeUncounted(job, owed)).run();
        }
    }

    private void survey(Job job, Sweep sweep) {
        if (job.number() == 0 || !sweep.isSurveyed()) {
            profiler.profile(coordinator.world(), () -> {
                sweep.survey();
                return sweep;
            });
        }
        if (sweep.isSurveyed()) {
            Set<Remark> remarks = new TreeSet<>(Set.of(new Remark(Remark.Topic.SURVEYED, "")));
            for (int batch = 0; batch < plans.sweep().owedBatches(); batch++) {
                remarks.add(Remark.ofBatch(Remark.Topic.OWED_BATCH, batch));
            }
            addUncounted(Matrix.EMPTY, Map.of(), new SearchCoverage(remarks, RequestResults.NONE));
        }
    }

    private void addUncounted(Matrix cells, Map<String, Long> signatures, SearchCoverage coverage) {
        supervisor.count(current.orElseThrow(),
                new Tally(0, 0, 0, 0, SearchStatistics.uncounted(cells, signatures, coverage), 0));
    }

    private final class SweepListener implements ListSweep.Observer {
        @Override
        public void passed(long batch, String trial) {
            reportFindings(new Job(batch, current.orElseThrow().kind()), "sweep, " + trial);
        }

        @Override
        public void found(long batch, Finding finding, String trial) {
            report(new Job(batch, current.orElseThrow().kind()), finding, "sweep, " + trial);
        }

        @Override
        public boolean accepts(Finding finding) {
            return supervisor.accepts(finding.signature());
        }

        @Override
        public void served(RequestResults results) {
            addUncounted(Matrix.EMPTY, Map.of(), new SearchCoverage(Set.of(), results));
        }

        @Override
        public boolean wantsMore() {
            return supervisor.needs(current.orElseThrow());
        }

        @Override
        public Sweep.Capture capture(long batch, Outcome outcome, String trial) {
            TrialFailure failure = new TrialFailure(batch, outcome, "sweep, " + trial);
            unconfirmed.push(failure);
            return failure;
        }

        @Override
        public void executed(Matrix cells) {
            addUncounted(cells, Map.of(), SearchCoverage.ofLast(coordinator));
        }
    }

    /** Reports and returns the findings of the last execution, which has passed. */
    private List<Finding> reportFindings(Job job, String trial) {
        try {
            List<Finding> findings = coordinator.selfChecks().findings();
            findings.forEach(finding -> report(job, finding, trial));
            return findings;
        } catch (HookError inReference) {
            supervisor.found(job, asFailure(job.number(), new Outcome.Faulty(inReference), trial, this::asListed));
            return List.of();
        }
    }

    private void report(Job job, Finding finding, String trial) {
        Outcome outcome = Outcome.Violated.ofLiveness(finding.violation());
        FailingExecution failing = asFailure(job.number(), outcome, trial, (any, schedule) -> finding.signature());
        // A batch skips the alarms that it has confirmed once, so only accepted findings have meaningful counts.
        if (supervisor.accepts(finding.signature()) && current.orElseThrow().equals(job)) {
            addUncounted(Matrix.EMPTY, Map.of(finding.signature(), 1L), SearchCoverage.NONE);
        }
        if (failing.outcome() != outcome || outcome.defect().isPresent()) {
            // A known defect takes the place of the finding, and so does an error in formatting the schedule.
            supervisor.found(job, failing);
            return;
        }
        FailingExecution.Standing standing =
                finding.isWarning() ? FailingExecution.Standing.WARNING : FailingExecution.Standing.FINDING;
        supervisor.found(job, new FailingExecution(failing.execution(), outcome, failing.schedule(),
                failing.signature(), failing.cost(), trial, standing));
    }

    /** A failure of the sweep's last execution. */
    private final class TrialFailure implements Sweep.Capture {
        private final Job job;
        /** False if another shard counts this failure, because the batch is only being repeated here. */
        private final boolean ofOwnBatch;
        private final FailingExecution failing;
        private final Tally results;
        /** True if an accepted failure explains this one, provided that most of its faults are irrelevant. */
        private boolean mayBeAccepted;

        TrialFailure(long batch, Outcome outcome, String trial) {
            job = new Job(batch, current.orElseThrow().kind());
            ofOwnBatch = current.orElseThrow().equals(job);
            failing = asFailure(batch, outcome, trial, this::name);
            results = tallyOfLast(failing);
            addUncounted(Matrix.EMPTY, Map.of(), results.statistics().coverage());
        }

        /** Returns the failure's own signature, because a confirmed trial has no irrelevant faults. */
        private String name(FailureSignature signature, Schedule schedule) {
            mayBeAccepted = supervisor.accepts(asListed(signature, schedule));
            return signature.toString();
        }

        @Override
        public void report() {
            boolean endsSearch = supervisor.found(job, failing);
            if (endsSearch) {
                // The trial takes the place of the random execution.
                supervisor.count(job, results);
            } else if (ofOwnBatch) {
                addUncounted(Matrix.EMPTY, results.statistics().signatures(), SearchCoverage.NONE);
            }
            dismiss();
        }

        @Override
        public void dismiss() {
            unconfirmed.remove(this);
        }
    }

    /** Reports the failures that the search had no time to simplify. Any thread may call this method. */
    void reportUnconfirmed() {
        unconfirmed.stream().filter(failure -> !failure.mayBeAccepted)
                .forEach(failure -> supervisor.found(failure.job, failure.failing));
    }

    private void executeUncounted(Job job, PlannedExecution planned) {
        Outcome outcome = run(planned);
        if (outcome instanceof Outcome.Passed) {
            reportFindings(job, planned.purpose());
            addUncounted(Matrix.EMPTY, Map.of(), SearchCoverage.ofLast(coordinator));
            return;
        }
        FailingExecution failing = asFailure(job.number(), outcome, planned.purpose(), this::asListed);
        SearchStatistics last = tallyOfLast(failing).statistics();
        addUncounted(Matrix.EMPTY, last.signatures(), last.coverage());
        supervisor.found(job, failing);
    }

    /** Runs the random execution with the job's number, and replaces it while it ends at a known defect. */
    private void execute(Job job) {
        DefectAvoidance avoidance = plans.avoidance();
        for (PlannedExecution planned : avoidance.plan(options.header().seed(), job.number(), settings)) {
            Optional<KnownDefect> defect = conclude(job, planned, run(planned));
            if (defect.isEmpty()) {
                avoidance.counted(planned.execution());
                return;
            }
            avoidance.discarded(planned.execution(), Faults.actedIn(coordinator.world()));
            if (!supervisor.needs(job)) {
                return;
            }
        }
    }

    /** Reports and counts the last execution. Returns the known defect for which it is discarded, if there is one. */
    private Optional<KnownDefect> conclude(Job job, PlannedExecution planned, Outcome outcome) {
        if (planned.execution().cautious()) {
            coordinator.world().port().remark(new Remark(Remark.Topic.CAUTIOUS, ""));
        }
        if (outcome instanceof Outcome.Passed) {
            Optional<KnownDefect> defect = reportFindings(job, planned.purpose()).stream()
                    .flatMap(finding -> finding.violation().defect().stream()).findFirst();
            count(job, defect.map(this::discardLast).orElseGet(() -> tallyOfLast("")));
            return defect;
        }
        FailingExecution failing = asFailure(job.number(), outcome, planned.purpose(), this::asListed);
        supervisor.found(job, failing);
        count(job, tallyOfLast(failing));
        return failing.outcome().defect();
    }

    private void count(Job job, Tally execution) {
        if (job.number() == 0) {
            supervisor.count(job, execution);
        } else {
            tally = tally.plus(execution);
        }
    }

    private Tally tallyOfLast(FailingExecution failing) {
        return failing.outcome().defect().map(this::discardLast).orElseGet(() -> tallyOfLast(failing.signature()));
    }

    /** Drops the evidence of the last execution, and returns a tally that counts only its known defect. */
    private Tally discardLast(KnownDefect defect) {
        coordinator.world().port().takeRemarks();
        // As with a finding, the signature is counted only for the list of accepted failures.
        Map<String, Long> accepted = supervisor.accepts(defect.signature()) ? Map.of(defect.signature(), 1L) : Map.of();
        return new Tally(0, 0, 0, 0, SearchStatistics.ofDiscarded(defect, accepted), 0);
    }

    private Tally tallyOfLast(String signature) {
        List<ClientEvent> events = coordinator.world().clients();
        long replies = events.stream().filter(ClientEvent.Replied.class::isInstance).count();
        return new Tally(1, coordinator.world().deliveries(), events.size() - replies, replies,
                SearchStatistics.ofLast(coordinator, signature), 0);
    }

    private Outcome run(PlannedExecution planned) {
        try {
            return profiler.profile(coordinator.world(),
                    () -> planned.execution().run(coordinator, planned.settings(), StepListener.NONE));
        } catch (HookError error) {
            return new Outcome.Faulty(error);
        }
    }

    /** Returns the current execution as a failure. Other threads may call this only while the worker is hung. */
    private FailingExecution asFailure(long number, Outcome outcome, String trial,
            BiFunction<FailureSignature, Schedule, String> naming) {
        try {
            Schedule schedule = new Schedule(headerOfLast(outcome), coordinator.events());
            if (!(outcome instanceof Outcome.Violated violated)) {
                return new FailingExecution(number, outcome, schedule);
            }
            if (violated.defect().isPresent()) {
                return new FailingExecution(number, outcome, schedule, violated.defect().get().signature(),
                        ReplayCost.of(coordinator), trial, FailingExecution.Standing.WARNING);
            }
            String step = violated.liveness() ? "" : coordinator.lastStep();
            FailureSignature signature = FailureSignature.of(violated.violation(), step, schedule);
            return new FailingExecution(
                    number, outcome, schedule, naming.apply(signature, schedule), ReplayCost.of(coordinator), trial);
        } catch (HookError unwritable) {
            Schedule withoutEvents = new Schedule(options.header(), List.of());
            return new FailingExecution(number, new Outcome.Faulty(unwritable), withoutEvents);
        }
    }

    private Header headerOfLast(Outcome outcome) {
        String violation = outcome instanceof Outcome.Violated violated ? violated.violation().signature() : "";
        return options.header().withSeed(coordinator.world().seed())
                .withServers(coordinator.world().port().servers().values()).withViolation(violation);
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
        boolean hasBegun = current.isPresent();
        long number = current.map(Job::number).orElse(upcoming);
        Outcome outcome = new Outcome.Unsupported(hasBegun ? coordinator.diagnose(uncontrolled) : uncontrolled);
        FailingExecution bare = new FailingExecution(number, outcome, new Schedule(options.header(), List.of()));
        busy = false;
        try {
            return hasBegun ? HangGuard.call(() -> asFailure(number, outcome, "", this::asListed), () -> 1) : bare;
        } catch (Exception unwritable) {
            return bare;
        } finally {
            if (coordinator != null) {
                coordinator.world().threads().abort();
            }
        }
    }

    /**
     * Returns true if an execution blocked on an unsimulated lock after a preemption, without a deadlock. The target is
     * not to blame for that.
     */
    static boolean isBlockedByPreemption(FailingExecution hung) {
        return hung.outcome() instanceof Outcome.Unsupported unsupported
                && unsupported.uncontrolled().blockedThread().isPresent()
                && hung.schedule().events().stream().map(At::plain).anyMatch(Preempt.class::isInstance);
    }

    /** Counts the current execution, which is {@linkplain #isBlockedByPreemption blocked}. */
    void countAbandoned() {
        Job job = current.orElseThrow();
        SearchStatistics abandoned = SearchStatistics.ofAbandoned(coordinator.world().nowNanos());
        if (job.kind() == Job.JobKind.RANDOM_EXECUTION) {
            count(job, new Tally(1, 0, 0, 0, abandoned, 0));
        } else {
            addUncounted(Matrix.EMPTY, Map.of(), abandoned.coverage());
        }
    }

    /** Counts the current execution, whose hang ends the search. */
    void countHung() {
        count(current.orElseThrow(), ONE_EXECUTION);
    }

    /** Returns the running job or the last one, or empty if the target is still being opened. */
    Optional<Job> job() {
        return current;
    }

    Optional<Job> runningJob() {
        return busy ? current : Optional.empty();
    }

    Watchdog.Progress progress() {
        return Watchdog.Progress.ofSteps(heartbeat);
    }

    /** Returns the totals that the supervisor has not received. Any thread may call this method. */
    Tally tally() {
        return tally;
    }
}

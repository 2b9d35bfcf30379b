package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.trial.HeldFailure;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.Reporter;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.world.error.HookError;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The reporter of one job. It turns the worker's last execution into failures and tallies for the search. */
final class JobReporter implements Reporter {
    /** The beginning of the description of each planned trial. */
    private static final String PLANNED = "sweep, ";
    /** The most violations that one execution goes past. Each costs a repetition of the steps before it. */
    private static final int MAX_VIOLATIONS_PASSED = 4;

    private final Job job;
    private final Sources sources;
    private final Coordinator coordinator;
    private final Supervisor supervisor;
    private final Deque<Unconfirmed> unconfirmed;

    /**
     * The parts of a worker that outlive its jobs.
     *
     * @param header the header of the search's schedules
     */
    record Sources(Checker checker, Header header, ExecutionProfiler profiler) {}

    /** @param unconfirmed receives the failures that are held, latest first */
    JobReporter(Job job, Sources sources, Supervisor supervisor, Deque<Unconfirmed> unconfirmed) {
        this.job = job;
        this.sources = sources;
        this.supervisor = supervisor;
        this.unconfirmed = unconfirmed;
        coordinator = sources.checker.coordinator();
    }

    Job job() {
        return job;
    }

    @Override
    public boolean wantsMore() {
        return supervisor.needs(job);
    }

    @Override
    public void record(Ledger entries) {
        if (!entries.equals(Ledger.EMPTY)) {
            addUncounted(SearchStatistics.uncounted(entries, Map.of(), SearchCoverage.NONE));
        }
    }

    @Override
    public void record(FailureHistory history) {
        addUncounted(SearchStatistics.of(history));
    }

    @Override
    public void keepEvidence() {
        addCoverage(SearchCoverage.ofLast(coordinator));
    }

    @Override
    public void keepEvidence(RequestResults results) {
        addCoverage(new SearchCoverage(Set.of(), results));
    }

    private void addCoverage(SearchCoverage coverage) {
        addUncounted(SearchStatistics.uncounted(Ledger.EMPTY, Map.of(), coverage));
    }

    private void addSignatures(Map<String, Long> signatures) {
        addUncounted(SearchStatistics.uncounted(Ledger.EMPTY, signatures, SearchCoverage.NONE));
    }

    private void addUncounted(SearchStatistics statistics) {
        supervisor.count(job, Tally.uncounted(statistics));
    }

    @Override
    public boolean accepts(Finding finding) {
        return supervisor.accepts(finding.signature());
    }

    @Override
    public void reportFindings(String trial) {
        reportFindingsOf(PLANNED + trial);
    }

    /** Reports the findings of the last execution, which has passed. */
    private void reportFindingsOf(String description) {
        try {
            sources.checker.findings().forEach(finding -> reportFinding(finding, description));
        } catch (HookError inReference) {
            supervisor.found(job, asRandomFailure(new Outcome.Faulty(inReference), description));
        }
    }

    @Override
    public void report(Finding finding, String trial) {
        reportFinding(finding, PLANNED + trial);
    }

    /** Reports the findings of an execution that has failed. The failure may be accepted, and must not hide them. */
    private void reportFindingsBefore(Outcome failure, String description) {
        if (failure instanceof Outcome.Violated) {
            sources.checker.findingsOfSteps().forEach(finding -> reportFinding(finding, description));
        }
    }

    private void reportFinding(Finding finding, String description) {
        Outcome outcome = Outcome.Violated.ofLiveness(finding.violation());
        FailingExecution failing = asFailure(outcome, description, (any, schedule) -> "");
        // A batch skips what it has confirmed once, so only accepted findings have meaningful counts.
        if (accepts(finding) && job.isOwn()) {
            addSignatures(Map.of(finding.signature(), 1L));
        }
        boolean followsDefect = outcome.defect().isPresent() && !finding.isWarning();
        if (!(failing.outcome() instanceof Outcome.Violated) || followsDefect) {
            // An error in formatting the schedule takes the place of the finding.
            supervisor.found(job, failing);
            return;
        }
        FailingExecution.Standing standing =
                finding.isWarning() ? FailingExecution.Standing.WARNING : FailingExecution.Standing.FINDING;
        supervisor.found(job, new FailingExecution(failing.execution(), outcome, failing.schedule(),
                finding.signature(), failing.cost(), description, standing));
    }

    @Override
    public HeldFailure hold(Outcome outcome, String trial) {
        reportFindingsBefore(outcome, PLANNED + trial);
        Unconfirmed failure = new Unconfirmed(outcome, PLANNED + trial);
        addCoverage(failure.results.statistics().coverage());
        unconfirmed.push(failure);
        return failure;
    }

    /** A failure of a planned execution. */
    final class Unconfirmed implements HeldFailure {
        private final Outcome outcome;
        private final FailingExecution failing;
        private final Tally results;
        /** True if an accepted failure explains this one, provided that most of its faults are irrelevant. */
        private boolean mayBeAccepted;

        private Unconfirmed(Outcome outcome, String description) {
            this.outcome = outcome;
            failing = asFailure(outcome, description, this::name);
            results = tallyOfLast(failing);
        }

        /** Returns the failure's own signature, because a confirmed trial has no irrelevant faults. */
        private String name(FailureSignature signature, Schedule schedule) {
            mayBeAccepted = supervisor.accepts(asAccepted(signature, schedule));
            return signature.toString();
        }

        @Override
        public Outcome outcome() {
            return outcome;
        }

        @Override
        public void report() {
            boolean endsSearch = supervisor.found(job, failing);
            if (endsSearch) {
                // The trial takes the place of the random execution.
                supervisor.count(job, results);
            } else if (job.isOwn()) {
                addSignatures(results.statistics().signatures());
            }
            dismiss();
        }

        @Override
        public void dismiss() {
            unconfirmed.remove(this);
        }

        /** Reports this failure without having traced it to a trial, unless the user may have accepted its cause. */
        void reportAsItIs() {
            if (!mayBeAccepted) {
                supervisor.found(job, failing);
            }
        }
    }

    @Override
    public Outcome profile(Supplier<Outcome> execution) {
        return sources.profiler.profile(coordinator.world(), execution);
    }

    @Override
    public Optional<FailureKind> runRandom(Supplier<Outcome> execution, String purpose) {
        Outcome outcome = TrialContext.orFaulty(() -> profile(execution));
        if (outcome instanceof Outcome.Passed) {
            if (!coordinator.undecided().isEmpty()) {
                supervisor.undecided(job, () -> asRandomFailure(outcome, purpose).schedule());
            }
            reportFindingsOf(purpose);
            count(tallyOfLast(""));
            return Optional.empty();
        }
        FailingExecution failing = asRandomFailure(outcome, purpose);
        supervisor.found(job, failing);
        reportFindingsBefore(outcome, purpose);
        count(tallyOfLast(failing));
        return supervisor.keepsGoingAfter(failing) ? goPast(failing, execution, purpose) : Optional.empty();
    }

    /**
     * Repeats an execution, and lets it go on past each violation that does not spoil it. A repetition is exactly what
     * a replay will do, but it is no evidence. Returns the failure that ends the execution, if one does.
     */
    private Optional<FailureKind> goPast(FailingExecution first, Supplier<Outcome> execution, String purpose) {
        List<String> passed = new ArrayList<>();
        FailingExecution last = first;
        while (passed.size() < MAX_VIOLATIONS_PASSED && canGoPast(last.outcome())) {
            passed.add(last.kind().signature());
            Optional<FailingExecution> next = runPast(passed, execution, purpose);
            if (next.isEmpty()) {
                return Optional.empty();
            }
            last = next.get();
            supervisor.found(job, last);
        }
        return Optional.of(last.kind());
    }

    private boolean canGoPast(Outcome outcome) {
        return supervisor.goesPastViolations() && outcome instanceof Outcome.Violated violated
                && !coordinator.isSpoiledBy(violated.violation());
    }

    /** Returns the next violation of an execution. Ignores errors, which the earlier violation may have caused. */
    private Optional<FailingExecution> runPast(List<String> passed, Supplier<Outcome> execution, String purpose) {
        coordinator.goPast(passed);
        try {
            Outcome outcome = TrialContext.orFaulty(execution);
            return Optional.of(outcome).filter(Outcome.Violated.class::isInstance)
                    .map(violated -> asRandomFailure(violated, purpose)).filter(supervisor::keepsGoingAfter);
        } finally {
            coordinator.goPast(List.of());
            coordinator.world().port().takeRemarks();
        }
    }

    /** Counts the current execution, in which a thread is blocked on a lock that is not simulated. */
    void countAbandoned() {
        count(new Tally(1, 0, 0, 0, SearchStatistics.ofAbandoned(coordinator.world().nowNanos()), 0));
    }

    private void count(Tally execution) {
        if (job.priority() == Priority.RANDOM_EXECUTION) {
            supervisor.count(job, execution);
        } else {
            SearchStatistics statistics = execution.statistics();
            addUncounted(SearchStatistics.uncounted(Ledger.EMPTY, statistics.signatures(), statistics.coverage()));
        }
    }

    private Tally tallyOfLast(FailingExecution failing) {
        failing.outcome().defect()
                .ifPresent(defect -> coordinator.world().port().remark(new Remark(Topic.KNOWN_DEFECT, defect.id())));
        return tallyOfLast(failing.signature());
    }

    private Tally tallyOfLast(String signature) {
        List<ClientEvent> events = coordinator.world().clients();
        long replies = events.stream().filter(ClientEvent.Replied.class::isInstance).count();
        return new Tally(1, coordinator.world().deliveries(), events.size() - replies, replies,
                SearchStatistics.ofLast(coordinator, signature), 0);
    }

    /**
     * Returns the current execution as a failure that may have irrelevant faults. Other threads may call this only
     * while the worker is hung.
     */
    FailingExecution asRandomFailure(Outcome outcome, String description) {
        return asFailure(outcome, description, this::asAccepted);
    }

    private FailingExecution asFailure(
            Outcome outcome, String description, BiFunction<FailureSignature, Schedule, String> naming) {
        long number = job.id().number();
        try {
            Schedule schedule = new Schedule(headerOfLast(outcome), coordinator.events());
            if (!(outcome instanceof Outcome.Violated violated)) {
                return new FailingExecution(number, outcome, schedule);
            }
            if (violated.defect().isPresent()) {
                return new FailingExecution(number, outcome, schedule, violated.defect().get().signature(),
                        ReplayCost.of(coordinator), description, FailingExecution.Standing.DEFECT);
            }
            String step = violated.liveness() ? "" : coordinator.lastStep();
            String signature = naming.apply(FailureSignature.of(violated.violation(), step, schedule), schedule);
            return new FailingExecution(number, outcome, schedule, signature, ReplayCost.of(coordinator), description);
        } catch (HookError unwritable) {
            Schedule withoutEvents = new Schedule(sources.header, List.of());
            return new FailingExecution(number, new Outcome.Faulty(unwritable), withoutEvents);
        }
    }

    private Header headerOfLast(Outcome outcome) {
        String violation = outcome instanceof Outcome.Violated violated ? violated.violation().signature() : "";
        return sources.header.withSeed(coordinator.world().seed())
                .withChecks(sources.header.checks().goingPast(coordinator.passedViolations()))
                .withServers(coordinator.world().port().servers().values()).withViolation(violation);
    }

    /** Returns the accepted signature that explains a failure, or else its own. */
    private String asAccepted(FailureSignature signature, Schedule schedule) {
        return signature.acceptingLines(schedule).filter(supervisor::accepts).findFirst().orElse(signature.toString());
    }
}

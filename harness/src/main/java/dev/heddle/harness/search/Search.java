package dev.heddle.harness.search;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.SearchClock.BudgetStage;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.plan.PlanOptions;
import dev.heddle.harness.search.plan.Planners;
import dev.heddle.harness.search.plan.SearchExtension;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.ThreadSample;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.error.StartFailure;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs executions 0, 1, 2, … on several workers until a violation is found or the budget is used up.
 *
 * <p>The work consists of the {@linkplain Planners planners'} numbered batches. The reported failure is that of the
 * first batch, and workers finish all batches before it, so the result does not depend on the number of workers.
 */
public final class Search {
    private final Supplier<Target> targets;
    private final SearchOptions options;
    private final ExecutionQueue queue;
    private final SearchWorkers pool;
    /** The highest execution number that a worker has taken, plus one. */
    private final AtomicLong upcoming = new AtomicLong();
    private final EarliestFailures failures;
    private final StartFailures failedStarts = new StartFailures();
    private final NavigableMap<BatchId, Schedule> undecided = new ConcurrentSkipListMap<>();
    private final SearchClock clock;
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final Function<Thread, ThreadSample> sampler;
    /** The planners; empty until a worker has its target. */
    private volatile List<Planner> planners = List.of();

    private volatile JobQueue.Order order = JobQueue.Order.BY_NUMBER;
    private Predicate<String> accepted = signature -> false;
    private Function<Tally, MissingEvidence> missing = tally -> MissingEvidence.NONE;
    private List<SearchExtension> extensions = List.of();
    private Predicate<String> mustStart = process -> false;
    private Predicate<Tally> mayFindMore = tally -> true;
    private ExecutionProfiler profiler = ExecutionProfiler.silent();
    private LongSupplier realNanos = WallClock::nanos;
    private Checkpoint resumed = Checkpoint.START;
    private SearchTallies tallies = new SearchTallies(resumed);
    /** The batches that have run in full. Only the thread that calls {@link #run} uses it. */
    private Frontier finished = Frontier.START;
    /** True once an execution has hung after a violation. Each further one would cost a timeout and a thread. */
    private volatile boolean hangsPastViolations;
    private long startNanos;

    /**
     * Creates a search that runs all its executions in this process.
     *
     * @param targets creates a target for each worker, on the worker's thread
     */
    public Search(Supplier<Target> targets, SearchOptions options) {
        this(targets, options, new LocalQueue(options, 0, 1));
    }

    /** Creates a search that runs the executions from a queue. */
    public Search(Supplier<Target> targets, SearchOptions options, ExecutionQueue queue) {
        this(targets, options, queue, ThreadSample::of);
    }

    /** @param sampler takes samples of a worker that makes no progress */
    Search(Supplier<Target> targets, SearchOptions options, ExecutionQueue queue,
            Function<Thread, ThreadSample> sampler) {
        this.targets = targets;
        this.options = options;
        this.queue = queue;
        this.sampler = sampler;
        pool = new SearchWorkers(queue::stop);
        failures = new EarliestFailures(options);
        clock = new SearchClock(budget());
    }

    /**
     * Makes the search count violations with matching failure signatures and continue. Call this before
     * {@link #run}.
     */
    public Search accepting(Predicate<String> signatures) {
        accepted = signatures;
        return this;
    }

    /** Adds the trials of some extensions to the random executions. Call this before {@link #run}. */
    public Search extendedBy(List<? extends SearchExtension> all) {
        extensions = List.copyOf(all);
        return this;
    }

    /**
     * Makes the search look for missing evidence, and use its whole budget if needed. Call this before {@link #run}.
     *
     * @param evidence returns the evidence that a pass needs beyond a tally
     */
    public Search requiring(Function<Tally, MissingEvidence> evidence) {
        missing = evidence;
        return this;
    }

    /**
     * Makes the search end if a process that has come up before fails to start without a fault. Call this before
     * {@link #run}.
     */
    public Search requiringStartsOf(Predicate<String> processes) {
        mustStart = processes;
        return this;
    }

    /**
     * Makes a search that only time limits end soon after a finding. Call this before {@link #run}.
     *
     * @param worthwhile returns true while the search should go on even so
     */
    public Search continuingAfterFindingsWhile(Predicate<Tally> worthwhile) {
        mayFindMore = worthwhile;
        return this;
    }

    /**
     * Makes a search that only time limits treat a violation like a finding, so that its comparisons go on. Call this
     * before {@link #run}.
     */
    public Search continuingAfterViolations() {
        if (options.dependsOnTime() && !options.keepGoing() && queue.isLocal()) {
            failures.outlastViolations();
        }
        return this;
    }

    /**
     * Makes the search go on from a {@link #checkpoint} of a search with the same options, apart from its limits. The
     * earlier time and executions count towards those. Call this last before {@link #run}.
     *
     * @param found the {@linkplain #batchFailures failures} at that checkpoint
     */
    public Search resumingAt(Checkpoint checkpoint, List<BatchFailure> found) {
        resumed = queue.isLocal() ? checkpoint : checkpoint.withoutProgress();
        tallies = new SearchTallies(resumed);
        finished = resumed.frontier();
        queue.skipTo(finished.lowest());
        found.forEach(one -> failures.add(one.batch(), one.failing()));
        found.stream().map(BatchFailure::failing).filter(failures::endsSearch).forEach(last -> queue.found(last, true));
        return this;
    }

    /** Sets the profiler that reports a slow execution. Call this before {@link #run}. */
    public Search profiledBy(ExecutionProfiler chosen) {
        profiler = chosen;
        return this;
    }

    /** Replaces the real time, for tests. */
    Search timedBy(LongSupplier nanos) {
        realNanos = nanos;
        return this;
    }

    /** Runs the search and blocks until it finishes. Rethrows unexpected exceptions from workers. */
    public SearchResult run(Runnable tick) {
        startNanos = realNanos.getAsLong();
        JobQueue common = new JobQueue(this::take, () -> planners, () -> order);
        common.skip(resumed);
        try {
            pool.run(options.jobs(),
                    () -> work(queue.isLocal() ? common : newQueueForOneWorker()),
                    () -> {
                        profiler.sample();
                        keepTime();
                        advanceFrontier(common);
                        tick.run();
                    });
        } finally {
            workers.forEach(Worker::reportUnconfirmed);
        }
        advanceFrontier(common);
        return new SearchResult(failures(), tallies.total(failures::counts).lasting(elapsedNanos()));
    }

    private void advanceFrontier(JobQueue jobs) {
        if (!queue.isLocal()) {
            // A queue for several processes knows by itself which executions are finished.
            tallies.settle(batch -> true);
            return;
        }
        Frontier ended = jobs.frontier();
        // Once the search is ending, a batch may end without having run. No such condition ever reverts.
        boolean isEnding = pool.isStopped() || isTimeUp() || failures.hasEnded() || !queue.needs(0);
        if (!isEnding) {
            finished = finished.max(ended);
            tallies.settle(finished::hasPassed);
        }
    }

    /**
     * Returns the point from which another process can resume this search. Call it from a tick or after {@link #run},
     * and before {@link #batchFailures}, so that those include the failures of all finished batches.
     */
    public Checkpoint checkpoint() {
        return tallies.checkpoint(finished, elapsedNanos());
    }

    private long elapsedNanos() {
        return resumed.tally().nanos() + realNanos.getAsLong() - startNanos;
    }

    /** Returns a queue for a search in several processes, which hands out its numbers to individual workers. */
    private JobQueue newQueueForOneWorker() {
        return new JobQueue(this::take, () -> planners, () -> JobQueue.Order.BY_NUMBER);
    }

    private synchronized void planFor(Target target) {
        if (planners.isEmpty()) {
            PlanOptions.Conditions conditions =
                    new PlanOptions.Conditions(queue.isLocal(), options.dependsOnTime(), options.keepGoing());
            PlanOptions plan =
                    new PlanOptions(options.settings(), options.run(), options.header().seed(), conditions, extensions);
            order = orderFor(target);
            planners = Planners.of(target, plan, () -> missing.apply(tallies.first()),
                    () -> tallies.running().statistics().history());
        }
    }

    private JobQueue.Order orderFor(Target target) {
        if (!options.time().isLimited() || !queue.isLocal()) {
            return JobQueue.Order.BY_NUMBER;
        }
        boolean sharesSteps = options.dependsOnTime() && Planners.favorRandomExecutions(target, options.settings());
        return sharesSteps ? JobQueue.Order.HALF_RANDOM : JobQueue.Order.URGENT_FIRST;
    }

    /** Returns the time of this search. One process of several cannot know what a pass still needs. */
    public TimeBudget budget() {
        return queue.isLocal() ? options.time() : TimeBudget.of(options.time().minNanos());
    }

    private void keepTime() {
        if (!finished.hasReached(resumed.begun()) && queue.needs(0)) {
            return;
        }
        long elapsedNanos = elapsedNanos();
        if (isSettled()) {
            clock.finishAt(elapsedNanos);
        }
        clock.update(elapsedNanos, this::lacksEvidence);
        // A long step may be a hang. If the search could pass otherwise, the watchdog must decide that first.
        if (clock.hasReached(BudgetStage.OVERDUE) && queue.isLocal() && lacksEvidence()) {
            pool.abandon();
        }
    }

    private boolean isSettled() {
        return options.dependsOnTime() && !options.keepGoing() && failures.hasFinding() && !mayFindMore.test(tally());
    }

    private boolean lacksEvidence() {
        return !missing.apply(tally()).awaited().isEmpty();
    }

    /** Returns true if no more work should begin. A queue for several processes keeps the time itself. */
    private boolean isTimeUp() {
        return queue.isLocal() && clock.hasReached(BudgetStage.FINISHING);
    }

    private void work(JobQueue jobs) {
        boolean abandoned;
        do {
            abandoned = runWorker(jobs);
        } while (abandoned);
    }

    /** Runs jobs. Returns true if one had to be abandoned, so that a new worker must take over. */
    private boolean runWorker(JobQueue jobs) {
        Worker worker = new Worker(options, profiler, new SearchSupervisor());
        workers.add(worker);
        String name = Thread.currentThread().getName();
        Callable<Worker> executions = () -> {
            // A queue shared by several processes identifies workers by name.
            Thread.currentThread().setName(name);
            Target target = targets.get();
            planFor(target);
            worker.run(target, jobs);
            return worker;
        };
        try {
            HangGuard.call(executions, List.of(worker.progress()), () -> false, sampler);
            return false;
        } catch (UncontrolledException e) {
            if (!e.behavior().hangs()) {
                throw e;
            }
            boolean wasPastViolation = worker.isPastViolation();
            FailingExecution hang = worker.hung(e.behavior(), upcoming.get());
            // The worker refers to its whole simulation, which a long search cannot afford to keep.
            worker.reportUnconfirmed();
            workers.remove(worker);
            if (wasPastViolation) {
                stopGoingPastViolations(worker.job().orElseThrow());
                return true;
            }
            return survivesHang(worker, hang, jobs);
        } finally {
            worker.job().map(Job::id).ifPresent(jobs::finish);
        }
    }

    private void stopGoingPastViolations(Job hung) {
        hangsPastViolations = true;
        remark(hung, new Remark(Remark.Topic.SOUGHT, "what follows a violation, as one execution hung after it"));
    }

    private void remark(Job job, Remark remark) {
        count(job, Tally.of(remark));
    }

    /** Records a hang. Returns true if a new worker must take over. */
    private boolean survivesHang(Worker worker, FailingExecution hang, JobQueue jobs) {
        if (worker.job().isEmpty()) {
            // The target hung during startup in this process. Other processes in the search may still succeed.
            failures.add(new BatchId(hang.execution(), 0), hang);
            queue.stop();
            return false;
        }
        if (Worker.isBlockedByChance(hang)) {
            worker.countAbandoned();
            return true;
        }
        Job job = worker.job().get();
        count(job, new Tally(1, 0, 0, 0, SearchStatistics.NONE, 0));
        found(job, hang);
        return jobs.hasWaitingBefore(job.id());
    }

    /** Returns the number of the next execution, or -1 if there is none to run. */
    private long take() {
        // Every search tries one execution, even after a slow start.
        if (isTimeUp() && upcoming.get() > 0) {
            return -1;
        }
        long number = queue.next();
        upcoming.accumulateAndGet(number + 1, Math::max);
        return number;
    }

    /** Stops the search at the next step of each running execution. Any thread may call this method. */
    public void stop() {
        pool.stop();
    }

    /** Returns the earliest failure so far or, with {@code --keep-going}, the earliest failure of each kind. */
    public List<FailingExecution> failures() {
        return batchFailures().stream().map(BatchFailure::failing).toList();
    }

    /** Returns the {@link #failures} with their batches. */
    public List<BatchFailure> batchFailures() {
        return failures.list();
    }

    /** Returns one failed start for each process that has had any. */
    public List<StartFailure> failedStarts() {
        return failedStarts.list();
    }

    /** Returns the schedule of the first random execution that has left a property undecided. */
    public Optional<Schedule> firstUndecided() {
        return undecided.values().stream().findFirst();
    }

    /** Returns the running totals of all workers. */
    public Tally tally() {
        return tallies.running().lasting(elapsedNanos());
    }

    public SearchProgress progress() {
        SearchPhase phase = workers.stream().flatMap(worker -> worker.runningJob().stream())
                .map(job -> job.batch().phase()).min(Comparator.naturalOrder())
                .orElse(upcoming.get() == 0 ? SearchPhase.STARTING : SearchPhase.EXPLORING);
        return SearchProgress.of(isTimeUp() ? SearchPhase.FINISHING : phase, tally().ledger());
    }

    private final class SearchSupervisor implements Supervisor {
        @Override
        public boolean needs(Job job) {
            if (cancels(job)) {
                return false;
            }
            if (!isTimeUp() && queue.needs(job.neededBy().number())) {
                return true;
            }
            return job.priority() == Priority.RANDOM_EXECUTION && tally().executions() == 0;
        }

        @Override
        public boolean cancels(Job job) {
            if (pool.isStopped() || failures.supersede(job.neededBy())) {
                return true;
            }
            if (!clock.hasReached(BudgetStage.CANCELLING)) {
                return false;
            }
            return isTimeUp() || !queue.needs(job.neededBy().number());
        }

        @Override
        public boolean accepts(String signature) {
            return accepted.test(signature);
        }

        @Override
        public boolean keepsGoingAfter(FailingExecution failing) {
            return options.keepGoing() && isViolation(failing) && !accepted.test(failing.signature());
        }

        @Override
        public boolean goesPastViolations() {
            return !hangsPastViolations;
        }

        @Override
        public void startFailed(Job job, StartFailure start) {
            failedStarts.add(job.id(), start);
            if (start.effect() == StartFailure.Effect.ENDS_SEARCH && mustStart.test(start.process())) {
                throw start.asError();
            }
        }

        @Override
        public void undecided(Job job, Supplier<Schedule> schedule) {
            if (undecided.lowerKey(job.id()) == null) {
                undecided.putIfAbsent(job.id(), schedule.get());
            }
        }

        @Override
        public void count(Job job, Tally results) {
            Search.this.count(job, results);
        }

        @Override
        public boolean found(Job job, FailingExecution failing) {
            return Search.this.found(job, failing);
        }
    }

    private void count(Job job, Tally results) {
        tallies.add(job.id(), results, fallsWithEarlierFailure(job));
        queue.count(job.neededBy().number(), results);
    }

    /**
     * Returns true if a job's results are dropped, like its findings, if an earlier batch ends the search. The matrix
     * then does not depend on the workers, and no comparison counts as made whose findings are not shown.
     */
    private boolean fallsWithEarlierFailure(Job job) {
        if (job.priority() == Priority.RANDOM_EXECUTION) {
            return false;
        }
        return job.priority() == Priority.AWAITED || !options.time().isLimited();
    }

    /** Returns true for a violation that is neither a question nor excused. */
    private static boolean isViolation(FailingExecution failing) {
        return failing.outcome() instanceof Outcome.Violated && failing.standing() != FailingExecution.Standing.WARNING;
    }

    /** Records a failure, unless it is accepted or superseded. Returns true if it ends the search. */
    private boolean found(Job job, FailingExecution failing) {
        if (failures.supersede(job.id())) {
            return false;
        }
        if (failing.outcome() instanceof Outcome.Violated violated) {
            remark(job, new Remark(Remark.Topic.VIOLATED, violated.violation().invariant()));
            if (accepted.test(failing.signature())) {
                return false;
            }
        }
        failures.add(job.id(), failing);
        // Even empty results mark the batch as begun.
        boolean isCounted = options.keepGoing() && isViolation(failing) && job.isOwn();
        FailureHistory occurrence =
                isCounted ? FailureHistory.of(failing.kind(), failing.execution(), elapsedNanos())
                        : FailureHistory.EMPTY;
        count(job, Tally.uncounted(SearchStatistics.of(occurrence)));
        queue.found(failing, failures.endsSearch(failing));
        if (failures.endsSearch(failing) && order == JobQueue.Order.HALF_RANDOM) {
            // The planned batches lag far behind, and the result depends on the time anyway.
            queue.stop();
        }
        return failures.endsSearch(failing);
    }
}

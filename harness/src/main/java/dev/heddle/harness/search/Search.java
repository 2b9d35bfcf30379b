package dev.heddle.harness.search;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.SearchClock.BudgetStage;
import dev.heddle.harness.search.SearchProgress.SearchPhase;
import dev.heddle.harness.search.load.LoadSweep;
import dev.heddle.harness.search.load.SharedLoadPlan;
import dev.heddle.harness.search.serial.ListSweep;
import dev.heddle.harness.search.serial.SharedListPlan;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.SharedSweep;
import dev.heddle.harness.search.sweep.Sweep;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.ThreadSample;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs executions 0, 1, 2, … on several workers until a violation is found or the budget is used up.
 *
 * <p>The work consists of {@linkplain Job jobs}. The reported failure is that of the first job, and workers finish all
 * jobs before it, so the result does not depend on the number of workers. Batch <i>i</i> of the {@link Sweep} comes
 * just before execution <i>i</i>, and its failures have that number.
 */
public final class Search {
    private final Supplier<Target> targets;
    private final SearchOptions options;
    private final ExecutionQueue queue;
    private final SearchWorkers pool;
    /** The highest execution number that a worker has taken, plus one. */
    private final AtomicLong upcoming = new AtomicLong();
    private final EarliestFailures failures;
    private final SearchClock clock;
    /** All results but those of comparisons and of later random executions, which each worker sums up itself. */
    private final AtomicReference<Tally> commonTally = new AtomicReference<>(Tally.NONE);
    /** The results of the awaited batches of comparisons. They are dropped with their findings, if those are. */
    private final Map<Job, Tally> comparisons = new ConcurrentSkipListMap<>();
    /** The results of the jobs with the number 0, from which the {@link OwedExecutions} follow. */
    private final AtomicReference<Tally> firstTally = new AtomicReference<>(Tally.NONE);
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final Function<Thread, ThreadSample> sampler;
    private final SharedSweep sweep = new SharedSweep();
    private final SharedListPlan list;
    private final SharedPlans plans;
    private Predicate<String> accepted = signature -> false;
    private Function<Tally, MissingEvidence> missing = tally -> MissingEvidence.NONE;
    private Predicate<Tally> mayFindMore = tally -> true;
    private ExecutionProfiler profiler = ExecutionProfiler.silent();
    private LongSupplier realNanos = WallClock::nanos;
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
        list = new SharedListPlan(ListSweep.appliesTo(options.settings()), options.dependsOnTime());
        // Executions without a time limit are too short to wait for, and a joined search does not know them all.
        boolean learnsDefects = options.run().limits().timed() && queue.isLocal();
        plans = new SharedPlans(sweep, list, new SharedLoadPlan(LoadSweep.appliesTo(options.settings())),
                new DefectAvoidance(learnsDefects));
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

    /**
     * Makes the search run {@link OwedExecutions}, and use its whole budget if needed. Call this before {@link #run}.
     *
     * @param evidence returns the evidence that a pass needs beyond a tally
     */
    public Search owing(Function<Tally, MissingEvidence> evidence) {
        missing = evidence;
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
        JobQueue common = new JobQueue(this::take, plans, options.time().isLimited());
        try {
            pool.run(options.jobs(),
                    () -> work(queue.isLocal() ? common : newQueueForOneWorker()),
                    () -> {
                        profiler.sample();
                        keepTime();
                        tick.run();
                    });
        } finally {
            workers.forEach(Worker::reportUnconfirmed);
        }
        return new SearchResult(failures(), tally());
    }

    /** Returns a queue for a search in several processes, which hands out its numbers to individual workers. */
    private JobQueue newQueueForOneWorker() {
        boolean owedTrialsFirst = false;
        return new JobQueue(this::take, plans, owedTrialsFirst);
    }

    /** Returns the time of this search. One process of several cannot know what a pass still needs. */
    public TimeBudget budget() {
        return queue.isLocal() ? options.time() : TimeBudget.of(options.time().minNanos());
    }

    private void keepTime() {
        long elapsedNanos = realNanos.getAsLong() - startNanos;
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
        Worker worker = new Worker(options, profiler, plans, new SearchSupervisor());
        workers.add(worker);
        String name = Thread.currentThread().getName();
        Callable<Worker> executions = () -> {
            // A queue shared by several processes identifies workers by name.
            Thread.currentThread().setName(name);
            worker.run(targets.get(), jobs);
            return worker;
        };
        try {
            HangGuard.call(executions, List.of(worker.progress()), () -> false, sampler);
            return false;
        } catch (UncontrolledException e) {
            if (!e.behavior().hangs()) {
                throw e;
            }
            return survivesHang(worker, worker.hung(e.behavior(), upcoming.get()), jobs);
        } finally {
            worker.job().ifPresent(jobs::finish);
        }
    }

    /** Records a hang. Returns true if a new worker must take over. */
    private boolean survivesHang(Worker worker, FailingExecution hang, JobQueue jobs) {
        if (worker.job().isEmpty()) {
            // The target hung during startup in this process. Other processes in the search may still succeed.
            failures.add(new Job(hang.execution(), Job.JobKind.SURVEY), hang);
            queue.stop();
            return false;
        }
        if (Worker.isBlockedByPreemption(hang)) {
            worker.countAbandoned();
            return true;
        }
        Job job = worker.job().get();
        worker.countHung();
        found(job, hang);
        return jobs.hasWaitingBefore(job);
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
        return failures.list();
    }

    /** Returns the running totals of all workers. */
    public Tally tally() {
        Stream<Tally> compared = comparisons.keySet().stream().filter(failures::counts).map(comparisons::get);
        return Stream.concat(workers.stream().map(Worker::tally), compared).reduce(commonTally.get(), Tally::plus)
                .lasting(realNanos.getAsLong() - startNanos);
    }

    public SearchProgress progress() {
        SearchPhase phase = workers.stream().flatMap(worker -> worker.runningJob().stream()).map(this::phaseOf)
                .min(Comparator.naturalOrder())
                .orElse(upcoming.get() == 0 ? SearchPhase.STARTING : SearchPhase.EXPLORING);
        if (phase == SearchPhase.COMPARING && !isTimeUp()) {
            return new SearchProgress(phase, list.awaitedBatchesDone(), list.awaitedBatches());
        }
        if (phase == SearchPhase.OWED_TRIALS && !isTimeUp()) {
            return new SearchProgress(phase, sweep.owedTrialsDone(), sweep.owedTrials());
        }
        if (phase == SearchPhase.UNDER_LOAD && !isTimeUp()) {
            int done = commonTally.get().statistics().texts(Remark.Topic.DONE_LOAD_TRIAL).size();
            return new SearchProgress(phase, Math.min(done, plans.load().owedTrials()), plans.load().owedTrials());
        }
        Matrix matrix = commonTally.get().statistics().sweep();
        long planned = matrix.cells().size() - matrix.count(Matrix.CellStatus.EXCLUDED);
        return new SearchProgress(isTimeUp() ? SearchPhase.FINISHING : phase, sweep.trialsDone(), planned);
    }

    private SearchPhase phaseOf(Job job) {
        return switch (job.kind()) {
            case LIST_SURVEY, SURVEY, LOAD_SURVEY, CONCURRENT_REQUESTS -> SearchPhase.WITHOUT_FAULTS;
            case LOAD_TRIAL ->
                job.number() < plans.load().owedTrials() ? SearchPhase.UNDER_LOAD : SearchPhase.EXPLORING;
            case LIST_TRIALS -> job.number() < list.awaitedBatches() ? SearchPhase.COMPARING : SearchPhase.EXPLORING;
            case TRIALS -> job.number() < sweep.owedBatches() && sweep.owedTrialsDone() < sweep.owedTrials()
                    ? SearchPhase.OWED_TRIALS : SearchPhase.EXPLORING;
            case RANDOM_EXECUTION, OWED_EXECUTIONS -> SearchPhase.EXPLORING;
        };
    }

    private final class SearchSupervisor implements Worker.Supervisor {

        @Override
        public boolean needs(Job job) {
            if (cancels(job)) {
                return false;
            }
            if (!isTimeUp() && queue.needs(job.number())) {
                return true;
            }
            // A search cannot pass without a random execution, so the overrun may be used for one.
            return job.kind() == Job.JobKind.RANDOM_EXECUTION && tally().executions() == 0;
        }

        @Override
        public boolean cancels(Job job) {
            if (pool.isStopped() || failures.supersede(job)) {
                return true;
            }
            if (!clock.hasReached(BudgetStage.CANCELLING)) {
                return false;
            }
            return isTimeUp() || !queue.needs(job.number());
        }

        @Override
        public boolean accepts(String signature) {
            return accepted.test(signature);
        }

        @Override
        public MissingEvidence missing() {
            return missing.apply(firstTally.get());
        }

        @Override
        public void count(Job job, Tally results) {
            if (job.number() == 0) {
                firstTally.accumulateAndGet(results, Tally::plus);
            }
            if (job.kind() == Job.JobKind.LIST_TRIALS && job.number() < list.awaitedBatches()) {
                comparisons.merge(job, results, Tally::plus);
            } else {
                commonTally.accumulateAndGet(results, Tally::plus);
            }
        }

        @Override
        public boolean found(Job job, FailingExecution failing) {
            return Search.this.found(job, failing);
        }
    }

    /** Records a failure, unless it is accepted or superseded. Returns true if it ends the search. */
    private boolean found(Job job, FailingExecution failing) {
        boolean isAccepted = failing.outcome() instanceof Outcome.Violated && accepted.test(failing.signature());
        if (isAccepted || failures.supersede(job)) {
            return false;
        }
        failures.add(job, failing);
        queue.found(failing, failures.endsSearch(failing));
        return failures.endsSearch(failing);
    }
}

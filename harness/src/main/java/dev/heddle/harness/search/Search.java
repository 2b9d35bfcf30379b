package dev.heddle.harness.search;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.search.sweep.Sweep;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.ThreadSample;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs executions 0, 1, 2, … on several workers until a violation is found or the budget is used up.
 *
 * <p>Execution <i>i</i> depends only on the seed, <i>i</i> and the options. The reported failure is the one with the
 * lowest <i>i</i>: workers take numbers in order and finish all executions numbered below a failure. The result
 * therefore does not depend on the number of workers. Batch <i>i</i> of the {@link Sweep} runs just before execution
 * <i>i</i>, and its failures have that number. If the budget is a time, the executions wait for the batches that a pass
 * needs.
 */
public final class Search {
    private final Supplier<Target> targets;
    private final SearchOptions options;
    private final ExecutionQueue queue;
    private final SearchWorkers pool;
    /** The highest execution number that a worker has taken, plus one. */
    private final AtomicLong upcoming = new AtomicLong();
    /** The lowest number of a failure that ends the search. */
    private final AtomicLong lastNeeded = new AtomicLong(Long.MAX_VALUE);
    /** The failure with the lowest execution number for each kind. */
    private final Map<String, FailingExecution> failures = new TreeMap<>();
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final Function<Thread, ThreadSample> sampler;
    private final Sweep.Findings findings = new Sweep.Findings();
    private Predicate<String> accepted = signature -> false;
    private Function<Tally, MissingEvidence> missing = tally -> MissingEvidence.NONE;
    private ExecutionProfiler profiler = ExecutionProfiler.silent();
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
     * Makes the search run {@link OwedExecutions}. Call this before {@link #run}.
     *
     * @param evidence returns the evidence that a pass needs beyond a tally
     */
    public Search owing(Function<Tally, MissingEvidence> evidence) {
        missing = evidence;
        return this;
    }

    /** Sets the profiler that reports a slow execution. Call this before {@link #run}. */
    public Search profiledBy(ExecutionProfiler chosen) {
        profiler = chosen;
        return this;
    }

    /** Runs the search and blocks until it finishes. Rethrows unexpected exceptions from workers. */
    public SearchResult run(Runnable tick) {
        startNanos = WallClock.nanos();
        pool.run(options.jobs(), this::work, () -> {
            profiler.sample();
            tick.run();
        });
        return new SearchResult(failures(), tally());
    }

    private void work() {
        Worker.Duties duties = new Worker.Duties(this::take, queue.allowsPostponing());
        boolean abandoned;
        do {
            abandoned = runWorker(duties);
        } while (abandoned);
    }

    /** Runs executions. Returns true if one had to be abandoned, so that a new worker must take over. */
    private boolean runWorker(Worker.Duties duties) {
        Worker worker = new Worker(options, profiler, findings, new SearchSupervisor());
        workers.add(worker);
        String name = Thread.currentThread().getName();
        Callable<Object> executions = Executors.callable(() -> {
            // A queue shared by several processes identifies workers by name.
            Thread.currentThread().setName(name);
            worker.run(targets.get(), duties);
        });
        try {
            HangGuard.call(executions, List.of(worker.progress()), () -> false, sampler);
        } catch (UncontrolledException e) {
            if (!e.behavior().hangs()) {
                throw e;
            }
            FailingExecution failing = worker.hung(e.behavior(), upcoming.get());
            if (worker.tryAbandon(failing)) {
                return true;
            } else if (worker.hasBegun()) {
                found(failing);
            } else {
                // The target hung during startup in this process. Other processes in the search may still succeed.
                keep(failing);
                queue.stop();
            }
        }
        return false;
    }

    /** Returns the number of the next execution, or -1 if there is none to run. */
    private long take() {
        long number = queue.next();
        upcoming.accumulateAndGet(number + 1, Math::max);
        return number;
    }

    /** Stops the search after the running executions have ended. Any thread may call this method. */
    public void stop() {
        pool.stop();
    }

    /** Returns the earliest failure so far or, with {@code --keep-going}, the earliest failure of each kind. */
    public List<FailingExecution> failures() {
        synchronized (failures) {
            // Ignore failures after the first fatal failure, because they depend on the number of workers.
            long last = failures.values().stream()
                    .filter(Search::ends)
                    .mapToLong(FailingExecution::execution)
                    .min()
                    .orElse(Long.MAX_VALUE);
            return failures.values().stream()
                    .filter(failing -> failing.execution() <= last)
                    .sorted(Comparator.comparingLong(FailingExecution::execution))
                    .limit(options.keepGoing() ? Long.MAX_VALUE : 1)
                    .toList();
        }
    }

    /** Returns the running totals of all workers. */
    public Tally tally() {
        return workers.stream().map(Worker::tally).reduce(Tally.NONE, Tally::plus)
                .lasting(WallClock.nanos() - startNanos);
    }

    private final class SearchSupervisor implements Worker.Supervisor {
        @Override
        public boolean needs(long number) {
            return !pool.isStopped() && queue.needs(number);
        }

        @Override
        public boolean isSuperseded(long number) {
            return lastNeeded.get() <= number;
        }

        @Override
        public boolean accepts(String signature) {
            return accepted.test(signature);
        }

        @Override
        public MissingEvidence missing(Tally tally) {
            return missing.apply(tally);
        }

        @Override
        public void found(FailingExecution failing) {
            Search.this.found(failing);
        }
    }

    private void keep(FailingExecution failing) {
        synchronized (failures) {
            failures.merge(options.kindOf(failing), failing, (a, b) -> a.execution() <= b.execution() ? a : b);
        }
    }

    private void found(FailingExecution failing) {
        if (ends(failing) || !accepted.test(failing.signature())) {
            boolean last = !options.keepGoing() || ends(failing);
            keep(failing);
            queue.found(failing, last);
            lastNeeded.accumulateAndGet(last ? failing.execution() : Long.MAX_VALUE, Math::min);
        }
    }

    /** Returns true if a failure ends the search even with {@code --keep-going}. */
    private static boolean ends(FailingExecution failing) {
        return !(failing.outcome() instanceof Outcome.Violated);
    }
}

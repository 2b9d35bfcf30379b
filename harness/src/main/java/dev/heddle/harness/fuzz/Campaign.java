package dev.heddle.harness.fuzz;

import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.fuzz.CampaignResult.Ending;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.strategy.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs executions 0, 1, 2, … on several workers until a violation is found or the budget is used up.
 *
 * <p>Execution <i>i</i> depends only on the seed, <i>i</i> and the options. The reported find is the one with the
 * lowest <i>i</i>: workers take numbers in order and finish all executions below a find. So the result does not depend
 * on the number of workers.
 */
public final class Campaign {
    private static final long POLL_MILLIS = 100;

    private final Supplier<Target> targets;
    private final CampaignOptions options;
    private final ExecutionQueue queue;
    /** The highest execution number that a worker has taken, plus one. */
    private final AtomicLong upcoming = new AtomicLong();
    /** The find with the lowest execution number, by its kind. */
    private final Map<String, Find> finds = new HashMap<>();
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    private final LongSupplier clock;
    private final Function<Thread, ThreadSample> sampler;
    private Set<String> accepted = Set.of();
    private long startNanos;
    private volatile boolean stopped;
    private volatile Throwable crash;

    /**
     * Creates a campaign that runs all its executions in this process.
     *
     * @param targets creates a target for each worker, on the worker's thread
     */
    public Campaign(Supplier<Target> targets, CampaignOptions options) {
        this(targets, options, new LocalQueue(options, 0, 1));
    }

    /** Creates a campaign that runs the executions of a queue. */
    public Campaign(Supplier<Target> targets, CampaignOptions options, ExecutionQueue queue) {
        this(targets, options, queue, WallClock::nanos, ThreadSample::of);
    }

    /** @param sampler takes samples of a worker that makes no progress */
    Campaign(
            Supplier<Target> targets,
            CampaignOptions options,
            ExecutionQueue queue,
            LongSupplier clock,
            Function<Thread, ThreadSample> sampler) {
        this.targets = targets;
        this.options = options;
        this.queue = queue;
        this.clock = clock;
        this.sampler = sampler;
    }

    /**
     * Only counts the violations with these {@linkplain Find#cause causes}, so that the search goes on. Call it before
     * {@link #run}.
     */
    public Campaign accepting(Set<String> causes) {
        accepted = Set.copyOf(causes);
        return this;
    }

    /** Runs the campaign and blocks until it has ended. Rethrows unexpected exceptions of workers. */
    public CampaignResult run(Runnable tick) {
        startNanos = clock.getAsLong();
        for (int i = 0; i < options.jobs(); i++) {
            Worker worker = new Worker(this, "heddle-worker-" + (i + 1));
            workers.add(worker);
            worker.start();
        }
        boolean hung = supervise(tick);
        if (crash != null) {
            throw new IllegalStateException(crash.getMessage(), crash);
        }
        return result(hung);
    }

    /** Stops the campaign after the running executions have ended. Any thread may call this method. */
    public void stop() {
        stopped = true;
        queue.stop();
    }

    /** Returns the earliest find so far or, with keep-going, the earliest find of each kind. */
    public List<Find> finds() {
        synchronized (finds) {
            // Ignore finds after the first fatal find, because they depend on the number of workers.
            long last = finds.values().stream()
                    .filter(Campaign::ends)
                    .mapToLong(Find::execution)
                    .min()
                    .orElse(Long.MAX_VALUE);
            return finds.values().stream()
                    .filter(find -> find.execution() <= last)
                    .sorted(Comparator.comparingLong(Find::execution))
                    .limit(options.keepGoing() ? Long.MAX_VALUE : 1)
                    .toList();
        }
    }

    /** Returns the running totals of all workers. */
    public Tally tally() {
        return workers.stream().map(Worker::tally).reduce(Tally.NONE, Tally::plus).lasting(nanos());
    }

    private long nanos() {
        return clock.getAsLong() - startNanos;
    }

    Function<Thread, ThreadSample> sampler() {
        return sampler;
    }

    Supplier<Target> targets() {
        return targets;
    }

    CampaignOptions options() {
        return options;
    }

    /** Returns the number of the next execution, or -1 if there is none to run. */
    long take() {
        long number = stopped ? -1 : queue.next();
        upcoming.accumulateAndGet(number + 1, Math::max);
        return number;
    }

    private void keep(Find find) {
        synchronized (finds) {
            finds.merge(options.kindOf(find), find, (a, b) -> a.execution() <= b.execution() ? a : b);
        }
    }

    void found(Find find) {
        if (ends(find) || !accepted.contains(find.cause())) {
            keep(find);
            queue.found(find, !options.keepGoing() || ends(find));
        }
    }

    /** Returns true if a find ends the campaign even with keep-going. */
    private static boolean ends(Find find) {
        return !(find.outcome() instanceof Outcome.Violated);
    }

    /** Returns a number above those of all executions that have started. */
    long upcoming() {
        return upcoming.get();
    }

    void crashed(Throwable unexpected) {
        crash = unexpected;
        stop();
    }

    /** Waits until every worker has ended or hangs. Returns true if any worker hangs. */
    private boolean supervise(Runnable tick) {
        Set<Worker> hanging = new HashSet<>();
        for (Worker worker = awaited(hanging); worker != null; worker = awaited(hanging)) {
            for (Worker other : workers) {
                UncontrolledBehavior uncontrolled = hanging.contains(other) ? null : other.hangs();
                if (uncontrolled != null) {
                    hung(other, uncontrolled);
                    hanging.add(other);
                }
            }
            tick.run();
            join(worker);
        }
        return !hanging.isEmpty();
    }

    private void hung(Worker worker, UncontrolledBehavior uncontrolled) {
        Find find = worker.hung(uncontrolled);
        if (worker.hasBegun()) {
            found(find);
        } else {
            // Opening the target hangs in this process. Other processes of the campaign may still succeed.
            keep(find);
            stop();
        }
    }

    /** Returns a worker that is still running, or null. */
    private Worker awaited(Set<Worker> hanging) {
        return workers.stream().filter(worker -> worker.isAlive() && !hanging.contains(worker)).findFirst()
                .orElse(null);
    }

    private void join(Worker worker) {
        try {
            worker.join(POLL_MILLIS);
        } catch (InterruptedException e) {
            stop();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the workers", e);
        }
    }

    private CampaignResult result(boolean hung) {
        List<Find> distinct = finds();
        Ending ending;
        if (hung) {
            ending = Ending.HUNG;
        } else if (!distinct.isEmpty()) {
            ending = Ending.FOUND;
        } else {
            ending = stopped ? Ending.STOPPED : Ending.BUDGET;
        }
        return new CampaignResult(ending, distinct, tally());
    }
}

package dev.heddle.join;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.join.SearchState.Block;
import dev.heddle.join.SearchState.Request;
import dev.heddle.runner.search.RepeatedFailures;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.UnaryOperator;

/**
 * This process's queue in a shared search. Hands out blocks of executions, and finally the failures found by other
 * processes, for confirmation.
 */
final class SharedQueue implements ExecutionQueue {
    private final Members members;
    private final SearchOptions options;
    private final long startNanos = WallClock.nanos();
    /** The search's elapsed time when this process joined. */
    private final long earlierNanos;
    /** The time limit. It is not extended, because no process has all the evidence before the end. */
    private final long timeNanos;
    /** The workers by the names of their threads. A thread that replaces a blocked one goes on with its block. */
    private final Map<String, Worker> workers = new ConcurrentHashMap<>();
    /** This process's lowest execution number for each kind of failure. */
    private final Map<String, Long> failures = new ConcurrentSkipListMap<>();
    /** This process's lowest-numbered failing execution that ends the search. */
    private volatile Map.Entry<String, Long> last;
    /** The other processes' failures, once all executions are finished. */
    private RepeatedFailures repeated;
    /** The last progress before the search began to end. From then on, blocks may end without having run. */
    private volatile SharedProgress resumable;
    private volatile long bound;
    private volatile boolean stopped;

    SharedQueue(Members members, SearchOptions options) {
        this.members = members;
        this.options = options;
        timeNanos = options.time().minNanos();
        resumable = members.update(progress -> progress);
        earlierNanos = resumable.state().nanos();
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only its own thread changes a worker.
    public long next() {
        Worker worker = workers.computeIfAbsent(
                Thread.currentThread().getName(), name -> new Worker(members.id() + "/" + name));
        while (!stopped) {
            if (worker.next < Math.min(worker.block.to(), bound)) {
                return worker.next++;
            }
            Set<String> running = members.running();
            Request request = worker.request(searchNanos());
            SearchState state = update(worker::finishIn, search -> assign(search, request, running));
            Optional<Block> block = state.block(worker.name);
            if (block.isPresent()) {
                worker.begin(block.get(), state.blocks().size());
            } else if (state.isFinished()) {
                return repeated(state).next();
            } else {
                JoinedSearch.sleep();
            }
        }
        return -1;
    }

    /** @param running the ids of the connected processes. A worker's name begins with such an id and a slash. */
    private SearchState assign(SearchState search, Request request, Set<String> running) {
        boolean isTimeUp = request.nanos() > timeNanos;
        // The time is recorded once, so that the workers that wait for the last blocks write nothing.
        boolean hasStopped = search.nanos() > timeNanos && search.frontier() >= search.bound();
        SearchState current = isTimeUp && !hasStopped ? search.stopAssigning(request.nanos()) : search;
        return current.assign(request, worker -> running.contains(worker.replaceFirst("/.*", "")));
    }

    private synchronized RepeatedFailures repeated(SearchState state) {
        if (repeated == null) {
            repeated = new RepeatedFailures(
                    state.failures().values().stream().filter(failing -> !failures.containsValue(failing)).sorted()
                            .toList());
        }
        return repeated;
    }

    @Override
    public void found(FailingExecution failing, boolean isLast) {
        synchronized (this) {
            if (repeated != null) {
                repeated.found(failing, isLast);
                return;
            }
        }
        String kind = failing.kind().toString().replaceAll("\\R", " ");
        long lowest = failures.merge(kind, failing.execution(), Math::min);
        if (isLast) {
            if (last == null || failing.execution() < last.getValue()) {
                last = Map.entry(kind, failing.execution());
            }
        }
        if (isLast && !(failing.outcome() instanceof Outcome.Violated)) {
            // The worker may hang, and then never finish its block. All executions before the failure are done.
            Optional<Worker> worker = workerAt(failing.execution());
            update(progress -> worker.map(hung -> hung.finishIn(progress)).orElse(progress), search -> search);
        } else if (isLast || lowest == failing.execution()) {
            // Each update publishes the local failures.
            update(progress -> progress, search -> search);
        }
    }

    /** Ignores the failures of other processes, which those have counted. */
    @Override
    public synchronized void count(long number, Tally results) {
        if (repeated == null) {
            workerAt(number).ifPresent(worker -> worker.results = worker.results.plus(results));
        }
    }

    private Optional<Worker> workerAt(long number) {
        return workers.values().stream().filter(worker -> worker.isAt(number)).findFirst();
    }

    @Override
    public synchronized boolean needs(long number) {
        if (repeated != null) {
            // Only the failures of other processes are left, and each must be confirmed.
            return true;
        }
        return number < bound && searchNanos() <= timeNanos;
    }

    /** Returns the progress from which the search can go on later, even with higher limits. */
    SharedProgress resumable() {
        SearchState current = update(progress -> progress, search -> search);
        return resumable.with(state -> state.withFailuresOf(current));
    }

    /** Returns the results of the finished blocks of all processes, with the time of the whole search. */
    Tally results() {
        Tally time = new Tally(0, 0, 0, 0, SearchStatistics.NONE, searchNanos());
        return members.update(progress -> progress).results().plus(time);
    }

    /** Returns the time since the first process started the search. */
    private long searchNanos() {
        return earlierNanos + WallClock.nanos() - startNanos;
    }

    @Override
    public void stop() {
        stopped = true;
    }

    /** Compares the budget with the results, so that incorrect shared state cannot result in a pass. */
    Optional<String> lostExecutions() {
        SharedProgress progress = members.update(current -> current);
        long needed = progress.state().nanos() > timeNanos ? 0 : options.executions();
        long finished = progress.results().executions();
        return finished >= needed ? Optional.empty()
                : Optional.of("the participating processes finished only " + Quantity.of(finished, "execution")
                        + ", fewer than requested; run the search again");
    }

    /** Returns the kinds of failure that this process found. */
    Set<String> kinds() {
        return failures.keySet();
    }

    /**
     * Updates the shared state, adding the local failures again in case they were lost.
     *
     * @param finishing marks a block as finished, before a failure in it can remove the block
     */
    private SearchState update(UnaryOperator<SharedProgress> finishing, UnaryOperator<SearchState> change) {
        SharedProgress progress =
                members.update(current -> finishing.apply(current).with(this::withOwnFailures).with(change));
        SearchState state = progress.state();
        bound = state.bound();
        if (state.bound() >= options.executions() && state.nanos() <= timeNanos) {
            resumable = progress;
        }
        return state;
    }

    private SearchState withOwnFailures(SearchState search) {
        SearchState known = search;
        for (Map.Entry<String, Long> failing : failures.entrySet()) {
            known = known.withFailure(failing.getKey(), failing.getValue());
        }
        return last == null ? known : known.withLastFailure(last.getKey(), last.getValue());
    }

    /** A thread that runs executions. */
    private static final class Worker {
        private static final long BLOCK_NANOS = 1_000_000_000L;
        /** The increase in a block's duration per worker, to limit contention on the shared state. */
        private static final long NANOS_FOR_EACH_WORKER = 10_000_000L;

        private final String name;
        private volatile Block block;
        private volatile long next;
        /** The results of its block so far. */
        private volatile Tally results = Tally.NONE;
        private long startNanos;
        private double wantedNanos;

        Worker(String name) {
            this.name = name;
            block = new Block(0, 0, name);
        }

        /** Returns true if this worker has taken the given number last. */
        boolean isAt(long number) {
            return next == number + 1 && block.from() <= number;
        }

        SharedProgress finishIn(SharedProgress progress) {
            return progress.finish(block, results);
        }

        Request request(long searchNanos) {
            long last = block.to() - block.from();
            long nanos = Math.max(1, WallClock.nanos() - startNanos);
            // Blocks grow slowly, since the first executions take longer than later ones.
            long size = Math.max(1, (long) (last * Math.min(4, wantedNanos / nanos)));
            return new Request(name, size, searchNanos);
        }

        void begin(Block given, int numberOfWorkers) {
            block = given;
            next = given.from();
            results = Tally.NONE;
            startNanos = WallClock.nanos();
            wantedNanos = BLOCK_NANOS + (double) NANOS_FOR_EACH_WORKER * numberOfWorkers;
        }
    }
}

package dev.heddle.join;

import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.SearchOptions;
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
    private final Map<Thread, Worker> workers = new ConcurrentHashMap<>();
    /** This process's lowest execution number for each kind of failure. */
    private final Map<String, Long> failures = new ConcurrentSkipListMap<>();
    /** This process's lowest-numbered failing execution that ends the search. */
    private volatile Map.Entry<String, Long> last;
    /** The other processes' failures, once all executions are finished. */
    private RepeatedFailures repeated;
    private volatile long bound;
    private volatile boolean stopped;

    SharedQueue(Members members, SearchOptions options) {
        this.members = members;
        this.options = options;
        timeNanos = options.time().minNanos();
        earlierNanos = members.update(state -> state).nanos();
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only its own thread changes a worker.
    public long next() {
        Worker worker = workers.computeIfAbsent(
                Thread.currentThread(), thread -> new Worker(members.id() + "/" + thread.getName()));
        while (!stopped) {
            if (worker.next < Math.min(worker.block.to(), bound)) {
                worker.unreported++;
                return worker.next++;
            }
            if (worker.unreported > 0) {
                members.addFinished(worker.unreported);
                worker.unreported = 0;
            }
            Set<String> running = members.running();
            Request request = worker.request(searchNanos());
            SearchState state = update(search -> assign(search, request, running));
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
        SearchState current = isTimeUp ? search.stopAssigning(request.nanos()) : search;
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
            // The worker may hang, and then never finish its block. All executions before the failure are done.
            Block finished = workers.values().stream().filter(worker -> worker.next == failing.execution() + 1)
                    .map(worker -> worker.block).findFirst().orElse(null);
            update(search -> search.without(finished));
        } else if (lowest == failing.execution()) {
            // Each update publishes the local failures.
            update(search -> search);
        }
    }

    @Override
    public synchronized boolean needs(long number) {
        if (repeated != null) {
            // Only the failures of other processes are left, and each must be confirmed.
            return true;
        }
        return number < bound && searchNanos() <= timeNanos;
    }

    /** Returns true if a time limit or a failure is ending the search, so that blocks may end without having run. */
    boolean isEnding(SearchState state) {
        return state.bound() < options.executions() || searchNanos() > timeNanos;
    }

    /** Returns the time since the first process started the search. */
    private long searchNanos() {
        return earlierNanos + WallClock.nanos() - startNanos;
    }

    @Override
    public void stop() {
        stopped = true;
    }

    /** Compares the budget with the processes' own counts, so that incorrect shared state cannot result in a pass. */
    Optional<String> lostExecutions() {
        SearchState state = members.update(search -> search);
        long needed = state.nanos() > timeNanos ? state.bound() : options.executions();
        long finished = members.finished();
        return finished >= needed ? Optional.empty()
                : Optional.of("the participating processes finished only " + Quantity.of(finished, "execution")
                        + ", fewer than requested; run the search again");
    }

    /** Returns the kinds of failure that this process found. */
    Set<String> kinds() {
        return failures.keySet();
    }

    /** Updates the shared state, adding the local failures again in case they were lost. */
    private SearchState update(UnaryOperator<SearchState> change) {
        SearchState state = members.update(search -> {
            SearchState known = search;
            for (Map.Entry<String, Long> failing : failures.entrySet()) {
                known = known.withFailure(failing.getKey(), failing.getValue());
            }
            if (last != null) {
                known = known.withLastFailure(last.getKey(), last.getValue());
            }
            return change.apply(known);
        });
        bound = state.bound();
        return state;
    }

    /** A thread that runs executions. */
    private static final class Worker {
        private static final long BLOCK_NANOS = 1_000_000_000L;
        /** The increase in a block's duration per worker, to limit contention on the shared state. */
        private static final long NANOS_FOR_EACH_WORKER = 10_000_000L;

        private final String name;
        private volatile Block block;
        private volatile long next;
        /** The number of executions that this worker has taken since it last reported finished ones. */
        private long unreported;
        private long startNanos;
        private double wantedNanos;

        Worker(String name) {
            this.name = name;
            block = new Block(0, 0, name);
        }

        Request request(long searchNanos) {
            long last = block.to() - block.from();
            long nanos = Math.max(1, WallClock.nanos() - startNanos);
            // Blocks grow slowly, since the first executions take longer than later ones.
            long size = Math.max(1, (long) (last * Math.min(4, wantedNanos / nanos)));
            return new Request(name, block, size, searchNanos);
        }

        void begin(Block given, int numberOfWorkers) {
            block = given;
            next = given.from();
            startNanos = WallClock.nanos();
            wantedNanos = BLOCK_NANOS + (double) NANOS_FOR_EACH_WORKER * numberOfWorkers;
        }
    }
}

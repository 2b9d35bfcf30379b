package dev.heddle.harness.search;

import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The batches of one or more workers. If a batch needs the result of a running one, a worker takes a later batch
 * instead of waiting, or of computing that result again. Thread-safe.
 */
final class JobQueue {
    private final LongSupplier numbers;
    private final Supplier<List<Planner>> planners;
    private final Supplier<Order> order;
    private final StepShares shares = new StepShares();

    /** The batches that have not begun, by their planner. Those of one planner become ready in order. */
    private final Map<Integer, Deque<BatchId>> waiting = new TreeMap<>();

    private final NavigableSet<BatchId> unfinished = new TreeSet<>();
    /** For a waiting batch, the last prerequisite that was repeated for its sake. */
    private final Map<BatchId, BatchId> repeated = new HashMap<>();

    private Checkpoint skipped = Checkpoint.START;
    private long lastNumber = -1;
    private boolean exhausted;

    /** The orders in which ready batches begin. */
    enum Order {
        BY_NUMBER,
        /** The {@linkplain Priority#isUrgent urgent} batches overtake all others. */
        URGENT_FIRST,
        /** Like {@link #URGENT_FIRST}, but random executions overtake those too until they have half of the steps. */
        HALF_RANDOM
    }

    /**
     * @param numbers returns the next execution number, or a negative one at the end
     * @param planners returns the planners, which are known once a worker has opened its target
     * @param order returns the order, which is known with the planners
     */
    JobQueue(LongSupplier numbers, Supplier<List<Planner>> planners, Supplier<Order> order) {
        this.numbers = numbers;
        this.planners = planners;
        this.order = order;
    }

    /** Leaves out the batches that an earlier process has finished. Call this before {@link #take}. */
    synchronized void skip(Checkpoint start) {
        skipped = start;
    }

    private boolean isSkipped(BatchId batch) {
        boolean isInherited =
                batch.number() < skipped.inheritedBelow() && priorityOf(batch) == Priority.RANDOM_EXECUTION;
        return isInherited || skipped.frontier().hasPassed(batch);
    }

    /** Returns the frontier behind which all batches have ended, in whatever way. */
    synchronized Frontier frontier() {
        SortedMap<Integer, Long> numbers = new TreeMap<>();
        batchesOf(lastNumber + 1).forEach(next -> numbers.put(next.planner(), next.number()));
        unfinished.forEach(batch -> numbers.merge(batch.planner(), batch.number(), Math::min));
        return new Frontier(numbers);
    }

    /** Returns the next job, or empty if none is left. Blocks while all remaining ones depend on running ones. */
    synchronized Optional<Job> take() throws InterruptedException {
        while (true) {
            while (!exhausted && needsNextNumber()) {
                addNextNumber();
            }
            Optional<BatchId> ready = firstReady();
            if (ready.isPresent()) {
                Optional<Job> job = begin(ready.get());
                if (job.isPresent()) {
                    return job;
                }
            } else if (exhausted && firstOfEachPlanner().isEmpty()) {
                return Optional.empty();
            } else if (exhausted || areLaterNumbersHeldUp()) {
                wait();
            } else {
                addNextNumber();
            }
        }
    }

    private boolean needsNextNumber() {
        if (isRandomNext() && !areLaterNumbersHeldUp()) {
            return true;
        }
        return batchesOf(lastNumber + 1).anyMatch(this::isUrgent);
    }

    private boolean isRandomNext() {
        return order.get() == Order.HALF_RANDOM && shares.isRandomNext();
    }

    /** Records that a job has ended after the given number of steps. */
    synchronized void finish(Job job, long steps) {
        shares.add(job.priority(), steps);
        finish(job.id());
    }

    /** Records that a batch has ended, in whatever way. */
    synchronized void finish(BatchId batch) {
        unfinished.remove(batch);
        notifyAll();
    }

    /** Returns true if the given batch has overtaken one that has still not begun. */
    synchronized boolean hasWaitingBefore(BatchId batch) {
        return firstOfEachPlanner().stream().anyMatch(other -> other.compareTo(batch) < 0);
    }

    private void addNextNumber() {
        long number = numbers.getAsLong();
        if (number < 0) {
            exhausted = true;
            return;
        }
        batchesOf(number).filter(batch -> !isSkipped(batch) && mayExist(batch)).forEach(batch -> {
            waiting.computeIfAbsent(batch.planner(), first -> new ArrayDeque<>()).add(batch);
            unfinished.add(batch);
        });
        lastNumber = number;
    }

    private Stream<BatchId> batchesOf(long number) {
        return IntStream.range(0, planners.get().size()).mapToObj(planner -> new BatchId(number, planner));
    }

    private boolean mayExist(BatchId batch) {
        return prerequisiteOf(batch).isPresent() || plannerOf(batch).batch(batch.number()).isPresent();
    }

    private List<BatchId> firstOfEachPlanner() {
        return waiting.values().stream().filter(batches -> !batches.isEmpty()).map(Deque::getFirst).sorted().toList();
    }

    private Optional<BatchId> firstReady() {
        List<BatchId> ready = firstOfEachPlanner().stream().filter(this::isReady).toList();
        return ready.stream().filter(batch -> isRandomNext() && priorityOf(batch) == Priority.RANDOM_EXECUTION)
                .findFirst().or(() -> ready.stream().filter(this::isUrgent).findFirst())
                .or(() -> ready.stream().findFirst());
    }

    private boolean isUrgent(BatchId batch) {
        return order.get() != Order.BY_NUMBER && priorityOf(batch).isUrgent();
    }

    /** Returns true if a random execution is waiting. Further numbers would only bring more that have to wait. */
    private boolean areLaterNumbersHeldUp() {
        return firstOfEachPlanner().stream().anyMatch(batch -> priorityOf(batch) == Priority.RANDOM_EXECUTION);
    }

    /** Returns true if a batch needs nothing that is waiting or running in this queue. */
    private boolean isReady(BatchId batch) {
        Optional<Prerequisite> prerequisite = prerequisiteOf(batch);
        if (prerequisite.isEmpty()) {
            return true;
        }
        if (prerequisite.get() instanceof Prerequisite.AllEarlierBatches) {
            return unfinished.headSet(batch).isEmpty();
        }
        if (prerequisite.get() instanceof Prerequisite.OwnBatchesBelow below) {
            return unfinished.headSet(new BatchId(below.number(), batch.planner())).stream()
                    .noneMatch(earlier -> earlier.planner() == batch.planner());
        }
        return missingInputOf(batch).filter(unfinished::contains).isEmpty();
    }

    /** Returns the single batch whose result the given one still lacks, if there is one. */
    private Optional<BatchId> missingInputOf(BatchId batch) {
        Prerequisite prerequisite = prerequisiteOf(batch).orElse(null);
        if (prerequisite instanceof Prerequisite.FirstBatchOf first) {
            return Optional.of(new BatchId(0, planners.get().indexOf(first.planner())));
        }
        if (prerequisite instanceof Prerequisite.OwnBatch own) {
            return Optional.of(new BatchId(own.number(), batch.planner()));
        }
        return Optional.empty();
    }

    /** Returns the job for a ready batch, or for its missing input. Returns empty if the batch is not to run. */
    private Optional<Job> begin(BatchId batch) {
        Optional<BatchId> input = missingInputOf(batch);
        if (input.isPresent() && unfinished.contains(input.get())) {
            // A running batch has just supplied one input, and the next is under way too.
            return Optional.empty();
        }
        if (input.isPresent() && !input.get().equals(repeated.get(batch))) {
            repeated.put(batch, input.get());
            unfinished.add(input.get());
            return jobFor(input.get(), batch);
        }
        Objects.requireNonNull(waiting.get(batch.planner())).remove();
        repeated.remove(batch);
        if (input.isPresent()) {
            // The search has ended while the input was being repeated.
            finish(batch);
            return Optional.empty();
        }
        return jobFor(batch, batch);
    }

    private Optional<Job> jobFor(BatchId id, BatchId neededBy) {
        Optional<Batch<?>> batch = plannerOf(id).batch(id.number());
        if (batch.isEmpty()) {
            finish(id);
        }
        return batch.map(trials -> new Job(id, neededBy, trials, priorityOf(id)));
    }

    private Optional<Prerequisite> prerequisiteOf(BatchId batch) {
        return plannerOf(batch).prerequisite(batch.number());
    }

    private Priority priorityOf(BatchId batch) {
        return plannerOf(batch).priority(batch.number());
    }

    private Planner plannerOf(BatchId batch) {
        return planners.get().get(batch.planner());
    }
}

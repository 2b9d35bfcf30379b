package dev.heddle.harness.search;

import dev.heddle.harness.search.Job.JobKind;
import dev.heddle.harness.search.sweep.SharedSweep;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The jobs of one or more workers. If a job needs the result of a running one, a worker takes a later job instead of
 * waiting, or of computing that result again. Thread-safe.
 */
final class JobQueue {

    private final LongSupplier numbers;
    private final SharedSweep sweep;
    private final boolean owedTrialsFirst;
    /** The jobs that have not begun. Those of one kind become ready in order. */
    private final Map<JobKind, Deque<Job>> waiting = new EnumMap<>(JobKind.class);
    private final NavigableSet<Job> unfinished = new TreeSet<>();
    private long lastNumber = -1;
    private boolean exhausted;

    /**
     * @param numbers returns the next execution number, or a negative one at the end
     * @param owedTrialsFirst true if random executions wait for all trials that a pass needs
     */
    JobQueue(LongSupplier numbers, SharedSweep sweep, boolean owedTrialsFirst) {
        this.numbers = numbers;
        this.sweep = sweep;
        this.owedTrialsFirst = owedTrialsFirst;
    }

    /** Returns the next job, or empty if none is left. Blocks while all remaining jobs depend on running ones. */
    synchronized Optional<Job> take() throws InterruptedException {
        while (true) {
            while (!exhausted && isUrgent(new Job(lastNumber + 1, JobKind.TRIALS))) {
                addNextNumber();
            }
            Optional<Job> next = firstReady();
            if (next.isPresent()) {
                return Optional.of(waiting.get(next.get().kind()).remove());
            }
            if (exhausted && firstOfEachKind().isEmpty()) {
                return Optional.empty();
            }
            if (exhausted) {
                wait();
            } else {
                addNextNumber();
            }
        }
    }

    /** Records that a job has ended, in whatever way. */
    synchronized void finish(Job job) {
        unfinished.remove(job);
        notifyAll();
    }

    /** Returns true if the given job has overtaken one that has still not begun. */
    synchronized boolean hasWaitingBefore(Job job) {
        return firstOfEachKind().stream().anyMatch(other -> other.compareTo(job) < 0);
    }

    private void addNextNumber() {
        long number = numbers.getAsLong();
        if (number < 0) {
            exhausted = true;
            return;
        }
        for (JobKind kind : JobKind.values()) {
            boolean belongs = switch (kind) {
                case SURVEY -> number == 0 || lastNumber < 0;
                case CONCURRENT_REQUESTS, OWED_EXECUTIONS -> number == 0;
                case TRIALS, RANDOM_EXECUTION -> true;
            };
            if (belongs) {
                waiting.computeIfAbsent(kind, absent -> new ArrayDeque<>()).add(new Job(number, kind));
                unfinished.add(new Job(number, kind));
            }
        }
        lastNumber = number;
    }

    private List<Job> firstOfEachKind() {
        return waiting.values().stream().filter(jobs -> !jobs.isEmpty()).map(Deque::getFirst).sorted().toList();
    }

    private Optional<Job> firstReady() {
        List<Job> ready = firstOfEachKind().stream().filter(this::isReady).toList();
        return ready.stream().filter(this::isUrgent).findFirst().or(() -> ready.stream().findFirst());
    }

    private boolean isUrgent(Job job) {
        return owedTrialsFirst && job.number() < sweep.owedBatches() && job.kind().compareTo(JobKind.TRIALS) <= 0;
    }

    private boolean isReady(Job job) {
        return switch (job.kind()) {
            case SURVEY, CONCURRENT_REQUESTS, RANDOM_EXECUTION -> true;
            case TRIALS -> unfinished.first().kind() != JobKind.SURVEY && !awaitsFirstFaults(job);
            case OWED_EXECUTIONS -> unfinished.first().equals(job);
        };
    }

    private boolean awaitsFirstFaults(Job batch) {
        Job firstWithSecondFaults = new Job(sweep.singleFaultBatches(), JobKind.TRIALS);
        return batch.number() >= firstWithSecondFaults.number()
                && unfinished.headSet(firstWithSecondFaults).stream().anyMatch(job -> job.kind() == JobKind.TRIALS);
    }
}

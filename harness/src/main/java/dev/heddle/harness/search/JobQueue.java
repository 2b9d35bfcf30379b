package dev.heddle.harness.search;

import dev.heddle.harness.search.Job.JobKind;
import dev.heddle.harness.search.load.SharedLoadPlan;
import dev.heddle.harness.search.serial.SharedListPlan;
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
    /** The number of surveys, which are the first kinds of job. */
    private static final int SURVEYS = JobKind.LOAD_SURVEY.ordinal() + 1;

    private final LongSupplier numbers;
    private final SharedSweep sweep;
    private final SharedListPlan list;
    private final SharedLoadPlan load;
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
    JobQueue(LongSupplier numbers, SharedPlans plans, boolean owedTrialsFirst) {
        this.numbers = numbers;
        sweep = plans.sweep();
        list = plans.list();
        load = plans.load();
        this.owedTrialsFirst = owedTrialsFirst;
    }

    /** Returns the next job, or empty if none is left. Blocks while all remaining jobs depend on running ones. */
    synchronized Optional<Job> take() throws InterruptedException {
        while (true) {
            while (!exhausted && hasUrgentJob(lastNumber + 1)) {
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

    /** Blocks until the random executions below a number have ended. Workers have taken them, as they go in order. */
    synchronized void awaitExecutionsBelow(long number) throws InterruptedException {
        Job bound = new Job(number, JobKind.RANDOM_EXECUTION);
        while (unfinished.headSet(bound).stream().anyMatch(job -> job.kind() == JobKind.RANDOM_EXECUTION)) {
            wait();
        }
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
        boolean isFirst = number == 0 || lastNumber < 0;
        for (JobKind kind : JobKind.values()) {
            boolean belongs = switch (kind) {
                case LIST_SURVEY -> list.hasList() && isFirst;
                case SURVEY -> isFirst;
                case LOAD_SURVEY -> load.hasLoad() && isFirst;
                case LOAD_TRIAL -> load.hasLoad();
                case CONCURRENT_REQUESTS, OWED_EXECUTIONS -> number == 0;
                case LIST_TRIALS -> list.hasList();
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
        long urgentBatches = switch (job.kind()) {
            case LIST_TRIALS -> list.awaitedBatches();
            case LOAD_SURVEY -> Long.MAX_VALUE;
            case LOAD_TRIAL -> load.owedTrials();
            case LIST_SURVEY, SURVEY, CONCURRENT_REQUESTS, TRIALS -> sweep.owedBatches();
            case RANDOM_EXECUTION, OWED_EXECUTIONS -> 0;
        };
        return owedTrialsFirst && job.number() < urgentBatches;
    }

    private boolean hasUrgentJob(long number) {
        return isUrgent(new Job(number, JobKind.TRIALS)) || isUrgent(new Job(number, JobKind.LIST_TRIALS))
                || isUrgent(new Job(number, JobKind.LOAD_TRIAL));
    }

    /** Returns true if the survey of the given kind has ended. */
    private boolean hasEnded(JobKind survey) {
        return unfinished.stream().limit(SURVEYS).noneMatch(job -> job.kind() == survey);
    }

    private boolean isReady(Job job) {
        return switch (job.kind()) {
            case LIST_SURVEY, SURVEY, LOAD_SURVEY, CONCURRENT_REQUESTS, RANDOM_EXECUTION -> true;
            case LOAD_TRIAL -> hasEnded(JobKind.LOAD_SURVEY);
            case LIST_TRIALS -> hasEnded(JobKind.LIST_SURVEY);
            case TRIALS -> hasEnded(JobKind.SURVEY) && !awaitsFirstFaults(job);
            case OWED_EXECUTIONS -> unfinished.first().equals(job);
        };
    }

    private boolean awaitsFirstFaults(Job batch) {
        Job firstWithSecondFaults = new Job(sweep.singleFaultBatches(), JobKind.TRIALS);
        return batch.number() >= firstWithSecondFaults.number()
                && unfinished.headSet(firstWithSecondFaults).stream().anyMatch(job -> job.kind() == JobKind.TRIALS);
    }
}

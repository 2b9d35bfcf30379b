package dev.heddle.runner.suite;

import static java.util.Objects.requireNonNull;

import dev.heddle.runner.settings.InterleavingPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A scheduler that decides which class supplies a worker's next execution, and when a class is evaluated. Thread-safe.
 *
 * <p>Without a time limit, classes run in sequence, and idle workers share the schedules of the last classes. With a
 * time limit, all first schedules come first, and then all second ones. The next schedule then goes to the class that
 * has had the least time per potentially flaky test, and a class whose schedules keep repeating gets less time.
 */
final class ClassScheduler {
    /** The minimum remaining time that justifies giving a class another worker, which must first load the class. */
    private static final long WORTH_SHARING_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The time after which the progress display shows the class that a worker is busy with. */
    private static final long SLOW_SECONDS = 5;

    private static final long POLL_MILLIS = 100;

    /** The number of schedules that each class gets before any class gets more. */
    private static final int FAIR_ROUNDS = 2;

    private final InterleavingPlan plan;
    private final BooleanSupplier stopped;
    private final LongSupplier clock;
    private final List<Entry> entries = new ArrayList<>();
    /** The times at which the unfinished work was handed out, oldest first. */
    private final Map<Work, Long> handedOutNanos = new LinkedHashMap<>();

    /** The time at which the budget began to run; empty while the default budget waits for each test's first run. */
    private OptionalLong budgetStartNanos;

    sealed interface Work {
        ClassRun run();
    }

    record RunSchedule(ClassRun run, int number) implements Work {}

    /** @param last false if the class has a new failure, and more schedules may follow */
    record Judge(ClassRun run, boolean last) implements Work {}

    private static final class Entry {
        final ClassRun run;
        /** The number of schedules that have been handed out. */
        int taken;
        int workers;
        long spentNanos;
        boolean judging;

        Entry(ClassRun run) {
            this.run = run;
        }

        ClassProgress classProgress() {
            return run.classProgress();
        }
    }

    /** @param clock returns the real time in nanoseconds */
    ClassScheduler(List<ClassRun> runs, InterleavingPlan plan, BooleanSupplier stopped, LongSupplier clock) {
        this.plan = plan;
        this.stopped = stopped;
        this.clock = clock;
        runs.forEach(run -> entries.add(new Entry(run)));
        budgetStartNanos = plan.budget().isDefault() ? OptionalLong.empty() : OptionalLong.of(clock.getAsLong());
    }

    /** Returns the real time that is left of the budget, which may be negative. */
    synchronized long nanosLeft() {
        long nowNanos = clock.getAsLong();
        return plan.budget().nanos() - (nowNanos - budgetStartNanos.orElse(nowNanos));
    }

    /** Waits until there is work. Returns empty if there will be none for the caller. */
    synchronized Optional<Work> next() throws InterruptedException {
        Optional<Work> work = take();
        while (work.isEmpty() && !entries.isEmpty() && !stopped.getAsBoolean()) {
            // Poll, because no worker signals that the time has run out or that the run was stopped.
            wait(POLL_MILLIS);
            work = take();
        }
        work.ifPresent(taken -> handedOutNanos.put(taken, clock.getAsLong()));
        return work;
    }

    /** Records the work that the caller has just done, and then waits for the {@link #next}. */
    synchronized Optional<Work> nextAfter(Work done) throws InterruptedException {
        finish(done);
        notifyAll();
        return next();
    }

    /** Returns a line for each slow execution or evaluation, so that the user can tell which class is stuck. */
    synchronized List<String> slowWork() {
        List<String> lines = new ArrayList<>();
        handedOutNanos.forEach((work, nanos) -> {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - nanos);
            if (seconds >= SLOW_SECONDS) {
                lines.add(seconds + " s "
                        + (work instanceof RunSchedule ? "in one schedule of " : "in the analysis of ")
                        + work.run().className());
            }
        });
        return lines;
    }

    private void finish(Work done) {
        long startNanos = requireNonNull(handedOutNanos.remove(done), () -> "this work was not handed out: " + done);
        Entry entry = entries.stream().filter(candidate -> candidate.run == done.run()).findFirst().orElseThrow();
        assert entry.judging == (entry.workers == 0) : "a class is judged only while none of its schedules runs";
        if (done instanceof RunSchedule schedule) {
            entry.workers--;
            // The first execution has to load the classes, so it says nothing about the cost of the others.
            if (schedule.number() > 0) {
                entry.spentNanos += clock.getAsLong() - startNanos;
            }
        } else if (((Judge) done).last()) {
            entries.remove(entry);
        } else {
            entry.judging = false;
        }
    }

    private Optional<Work> take() {
        for (Entry entry : entries) {
            boolean isIdle = entry.workers == 0 && !entry.judging;
            if (isIdle && (hasEnded(entry) || entry.run.hasNewFailure())) {
                entry.judging = true;
                return Optional.of(new Judge(entry.run, hasEnded(entry)));
            }
        }
        Optional<Entry> mostUrgent = entries.stream().filter(this::canRun).min(urgency());
        return mostUrgent.map(this::takeSchedule);
    }

    private Comparator<Entry> urgency() {
        if (!plan.isTimed()) {
            return Comparator.comparingInt(entry -> entry.workers);
        }
        return Comparator.comparingInt((Entry entry) -> Math.min(entry.taken, FAIR_ROUNDS))
                .thenComparingDouble(ClassScheduler::timePerOpenTest);
    }

    private Work takeSchedule(Entry entry) {
        int number = entry.taken;
        entry.taken++;
        entry.workers++;
        if (number > 0 && budgetStartNanos.isEmpty()) {
            budgetStartNanos = OptionalLong.of(clock.getAsLong());
        }
        return new RunSchedule(entry.run, number);
    }

    private boolean hasEnded(Entry entry) {
        if (stopped.getAsBoolean() || entry.classProgress().over()) {
            return true;
        }
        // The first execution includes the regression schedules, so it runs even if there is no search.
        if (entry.taken < plan.budget().guaranteedSchedules()) {
            return false;
        }
        return entry.taken >= plan.executions() || nanosLeft() < 0;
    }

    private boolean canRun(Entry entry) {
        if (entry.judging || hasEnded(entry) || entry.run.hasNewFailure()) {
            return false;
        }
        if (entry.workers == 0) {
            return true;
        }
        if (entry.classProgress().interleavings() == 0) {
            // All other schedules depend on the first.
            return false;
        }
        double nanosOfRest = (double) entry.spentNanos / entry.taken * (plan.executions() - entry.taken);
        return Math.min(nanosOfRest, nanosLeft()) > WORTH_SHARING_NANOS;
    }

    private static double timePerOpenTest(Entry entry) {
        ClassProgress classProgress = entry.classProgress();
        double repetition = (classProgress.interleavings() + 1.0) / (classProgress.distinctSchedules() + 1.0);
        double expectedNanos =
                entry.spentNanos * (1 + (double) entry.workers / Math.max(1, classProgress.interleavings()))
                        + entry.workers;
        return expectedNanos * repetition * repetition / Math.max(1, classProgress.openTests());
    }
}

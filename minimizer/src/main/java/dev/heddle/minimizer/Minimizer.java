package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.minimizer.Minimized.Ending;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A minimizer for the schedules of scenarios. It runs a {@link LocalSearch} on a thread of its own, so that the caller
 * can detect a candidate that hangs. The result has been run only once, so the caller must verify it.
 *
 * <p>It removes rounds, nodes and events, makes faults milder, and then tries new times and interleavings. A candidate
 * must violate the same property, and an exception must also have the same class and source location.
 */
public final class Minimizer {
    private final Supplier<? extends Experiment> experiments;
    private final MinimizerOptions options;
    private final MinimizerListener listener;
    private final LongSupplier clock;
    private volatile Ending ending = Ending.DONE;
    private volatile @Nullable LocalSearch search;
    private long inputReplays;

    /** @param experiments creates an experiment for the search, and a new one for each replay of the input */
    public Minimizer(Supplier<? extends Experiment> experiments, MinimizerOptions options, MinimizerListener listener) {
        this(experiments, options, listener, WallClock::nanos);
    }

    Minimizer(
            Supplier<? extends Experiment> experiments, MinimizerOptions options, MinimizerListener listener,
            LongSupplier clock) {
        this.experiments = experiments;
        this.options = options;
        this.listener = listener;
        this.clock = clock;
    }

    /**
     * Minimizes a schedule, after checking that it is repeatable.
     *
     * @throws UnreliableException if the schedule does not reproduce the violation every time
     * @throws UncontrolledException if the target's behavior is uncontrolled in the schedule
     * @throws HookError if the scenario's own code throws in the schedule
     */
    public Minimized run(Schedule schedule) {
        long startNanos = clock.getAsLong();
        Execution start = reproduce(schedule);
        return run(experiment -> start, startNanos);
    }

    /** Like {@link #run(Schedule)}, for an execution that a search has just run. */
    public Minimized run(Execution found) {
        boolean isKnownToRepeat = options.isExpensive(found) || found.isScript();
        return run(experiment -> isKnownToRepeat ? found : repeated(found, experiment), clock.getAsLong());
    }

    /** Replays an execution, to see that it repeats, and to learn the causes that a search does not record. */
    private Execution repeated(Execution found, Experiment experiment) {
        inputReplays++;
        Execution replayed = experiment.run(new Candidate(found.schedule(), Matching.EQUAL));
        if (replayed == null || !replayed.violation().sameSignature(found.violation())) {
            throw UnreliableException.absent("the schedule does not show its violation when it is replayed leniently");
        }
        return replayed;
    }

    private Minimized run(Function<Experiment, Execution> start, long startNanos) {
        Minimized result = withExperiment(experiment -> {
            search = new LocalSearch(experiment, start.apply(experiment), options, () -> isCancelled(startNanos));
            return search.run();
        });
        listener.progress(result.execution(), result.replays());
        return new Minimized(result.start(), result.execution(), result.replays() + inputReplays,
                clock.getAsLong() - startNanos, result.oneMinimal(), ending == Ending.DONE ? result.ending() : ending,
                result.others(), result.passed());
    }

    /** Asks the minimizer to stop, keeping the smallest execution so far. Any thread may call this. */
    public void stop() {
        ending = Ending.STOPPED;
    }

    private boolean isCancelled(long startNanos) {
        if (ending == Ending.DONE && clock.getAsLong() - startNanos > options.timeNanos()) {
            ending = Ending.TIME;
        }
        return ending != Ending.DONE;
    }

    /** Replays a schedule twice, checks that the replays agree, and returns the execution. */
    private Execution reproduce(Schedule schedule) {
        List<Execution> runs = replayTwice(schedule);
        Execution first = runs.get(0);
        Execution second = runs.get(1);
        if (first == null && second == null) {
            throw UnreliableException.absent("the schedule shows no violation when it is replayed leniently");
        }
        if (first == null || second == null) {
            throw new UnreliableException("the schedule reproduces the violation only intermittently");
        }
        if (!first.schedule().equals(second.schedule()) || !first.violation().sameSignature(second.violation())) {
            throw new UnreliableException("two replays of the schedule produced different executions");
        }
        String recorded = schedule.header().violation();
        if (!recorded.isEmpty() && !first.violation().sameSignature(recorded)) {
            throw UnreliableException.absent("the schedule shows a violation other than the recorded one (" + recorded
                    + "): " + first.violation().signature() + ": " + first.violation().detail());
        }
        return first;
    }

    private List<Execution> replayTwice(Schedule schedule) {
        Candidate candidate = new Candidate(schedule, Matching.EQUAL);
        List<Execution> runs = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            inputReplays++;
            runs.add(withExperiment(experiment -> replayInput(candidate, experiment)));
        }
        return runs;
    }

    /** Returns null if there is no violation. An error in the scenario must not pass for a bug that has been fixed. */
    private static @Nullable Execution replayInput(Candidate input, Experiment experiment) {
        Execution execution = experiment.run(input);
        Optional<HookError> error = experiment.hookError();
        if (execution == null && error.isPresent()) {
            throw error.get();
        }
        return execution;
    }

    /** Runs a task with a new experiment on a new thread, and reports the progress until the task ends. */
    private <T> T withExperiment(Function<Experiment, T> task) {
        FutureTask<T> future = new FutureTask<>(() -> {
            try (Experiment experiment = experiments.get()) {
                return task.apply(experiment);
            }
        });
        Thread thread = new Thread(future, "heddle-minimizer");
        thread.setDaemon(true);
        thread.start();
        try {
            do {
                LocalSearch running = search;
                listener.progress(running == null ? null : running.best(), running == null ? 0 : running.replays());
                thread.join(MinimizerListener.INTERVAL.toMillis());
            } while (thread.isAlive());
            return future.get();
        } catch (InterruptedException e) {
            stop();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while minimizing", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof HookError mistake) {
                throw mistake;
            }
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        }
    }
}

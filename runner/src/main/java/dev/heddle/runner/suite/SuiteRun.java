package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Runs test classes on several workers. Each class runs on one worker, in the same orders on any. */
public final class SuiteRun {
    private static final long POLL_MILLIS = 100;

    /** The time that the running classes have to report their results, once the run is stopped. */
    private static final long GRACE_NANOS = 1_500_000_000L;

    private final SuiteOptions options;
    private final RunListener listener;
    private final RunControl control;
    private final PlainRun plain;
    private final AtomicInteger next = new AtomicInteger();
    private volatile long stopNanos;

    public SuiteRun(SuiteOptions options, RunListener listener, RunControl control) {
        this.options = options;
        this.listener = listener;
        this.control = control;
        plain = new PlainRun(options.classes(), listener::note);
    }

    /**
     * Returns the verdicts of all tests, or of those that have run if the run was stopped.
     *
     * @param judged receives the verdicts of each class as soon as it and all classes before it have ended
     * @throws UsageException if the class path is not usable
     */
    public List<TestVerdict> run(List<TestSelection> classes, int jobs, Consumer<List<TestVerdict>> judged) {
        control.onStop(() -> {
            stopNanos = WallClock.nanos();
            plain.kill();
        });
        List<CompletableFuture<List<TestVerdict>>> results =
                classes.stream().map(any -> new CompletableFuture<List<TestVerdict>>()).toList();
        ExecutorService workers = Executors.newFixedThreadPool(jobs);
        try {
            for (int i = 0; i < Math.min(jobs, classes.size()); i++) {
                workers.execute(() -> work(classes, results));
            }
            List<TestVerdict> all = new ArrayList<>();
            for (int i = 0; i < classes.size(); i++) {
                listener.begins("class " + (i + 1) + " of " + classes.size() + ": " + classes.get(i).className());
                List<TestVerdict> verdicts = await(results.get(i));
                judged.accept(verdicts);
                all.addAll(verdicts);
            }
            return all;
        } finally {
            next.set(classes.size());
            workers.shutdown();
        }
    }

    private void work(List<TestSelection> classes, List<CompletableFuture<List<TestVerdict>>> results) {
        try (ClassJudge judge = new ClassJudge(
                options.classes(), new PlainResults(plain::run), listener::note, control::stopRequested)) {
            for (int i = next.getAndIncrement(); i < classes.size(); i = next.getAndIncrement()) {
                try {
                    results.get(i).complete(control.stopRequested() ? List.of() : judge.judge(classes.get(i), options));
                } catch (RuntimeException | Error e) {
                    results.get(i).completeExceptionally(e);
                }
            }
        }
    }

    /** Returns the verdicts of a class, or none if the class has not ended soon after the run was stopped. */
    private List<TestVerdict> await(Future<List<TestVerdict>> result) {
        while (stopNanos == 0 || WallClock.nanos() - stopNanos < GRACE_NANOS || result.isDone()) {
            Optional<List<TestVerdict>> verdicts = poll(result);
            if (verdicts.isPresent()) {
                return verdicts.get();
            }
        }
        return List.of();
    }

    private static Optional<List<TestVerdict>> poll(Future<List<TestVerdict>> result) {
        try {
            return Optional.of(result.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException notYet) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the tests", e);
        }
    }
}

package dev.heddle.harness.fuzz;

import dev.heddle.harness.failure.UncontrolledException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Runs work on a separate thread and abandons the thread if it hangs, because threads cannot be stopped. */
public final class HangGuard {
    private static final long POLL_MILLIS = 100;

    private HangGuard() {}

    /**
     * Runs the work and returns its result. Wraps checked exceptions in an {@link IllegalStateException}.
     *
     * @param beats the progress counter that a {@link Watchdog} reads from another thread
     * @throws UncontrolledException if the work hangs; its thread is still running
     */
    public static <T> T call(Callable<T> work, LongSupplier beats) {
        return call(work, List.of(Watchdog.Progress.ofSteps(beats)), () -> false);
    }

    /**
     * Runs the work under several limits, and returns its result.
     *
     * @param cancelled returns true if the caller no longer waits for the result
     * @throws UncontrolledException if the work exceeds a limit; its thread is still running
     * @throws CancellationException if the work was cancelled; its thread is still running
     */
    public static <T> T call(Callable<T> work, List<Watchdog.Progress> measures, BooleanSupplier cancelled) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "heddle-watched");
        thread.setDaemon(true);
        List<Watchdog> watchdogs =
                measures.stream().map(progress -> new Watchdog(thread, progress, ThreadSample::of)).toList();
        thread.start();
        while (true) {
            try {
                return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (cancelled.getAsBoolean()) {
                    throw new CancellationException();
                }
                watchdogs.stream().map(Watchdog::check).filter(Objects::nonNull).findFirst().ifPresent(excess -> {
                    throw new UncontrolledException(excess);
                });
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for the target", e);
            }
        }
    }

    /** Runs work that loads or configures a target, and therefore has no progress counter. */
    public static <T> T open(Callable<T> work) {
        return call(work, () -> Watchdog.OPENING);
    }
}

package dev.heddle.harness.search.watchdog;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Runs work on a separate thread and abandons the thread if it hangs, because threads cannot be stopped. */
public final class HangGuard {
    private static final long POLL_MILLIS = 100;
    private static final int SLOWDOWN_OF_REPLAY = 10;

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
     * Like {@link #call(Callable, LongSupplier)}, for work that replays a schedule. A schedule with a violation
     * is known to terminate, so it gets ten times the limit, in case this machine is slower.
     */
    public static <T> T replaying(Schedule schedule, Callable<T> work, LongSupplier beats) {
        Watchdog.Progress steps = Watchdog.Progress.ofSteps(beats);
        int factor = schedule.header().violation().isEmpty() ? 1 : SLOWDOWN_OF_REPLAY;
        return call(work, List.of(new Watchdog.Progress(beats, step -> steps.limit().apply(step).times(factor), false)),
                () -> false);
    }

    /**
     * Runs the work under several limits, and returns its result.
     *
     * @param cancelled returns true if the caller is no longer waiting for the result
     * @throws UncontrolledException if the work exceeds a limit; its thread is still running
     * @throws CancellationException if the work was cancelled; its thread is still running
     */
    public static <T> T call(Callable<T> work, List<Watchdog.Progress> measures, BooleanSupplier cancelled) {
        return call(work, measures, cancelled, ThreadSample::of);
    }

    /** @param sampler takes samples of a thread that makes no progress */
    public static <T> T call(Callable<T> work, List<Watchdog.Progress> measures, BooleanSupplier cancelled,
            Function<Thread, ThreadSample> sampler) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "heddle-watched");
        thread.setDaemon(true);
        List<Watchdog> watchdogs =
                measures.stream().map(progress -> new Watchdog(thread, progress, sampler)).toList();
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

package dev.heddle.harness.search;

import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.WallClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The threads of a search, for scenarios and for existing tests. They run the application only within a
 * {@link HangGuard}, so an execution that hangs cannot block them.
 */
public final class SearchWorkers {
    private static final long POLL_MILLIS = 100;
    /** The time that the workers have to finish their executions and save their failures after a stop request. */
    private static final long GRACE_NANOS = 2_000_000_000L;

    private final Runnable onStop;
    private final AtomicReference<Long> stopNanos = new AtomicReference<>();
    private final AtomicReference<Throwable> crash = new AtomicReference<>();

    private volatile boolean abandoned;

    /** @param onStop asks the workers to stop promptly; it must not block */
    public SearchWorkers(Runnable onStop) {
        this.onStop = onStop;
    }

    /**
     * Runs the work on several threads, and waits until all have finished or the grace period after a stop request
     * expires.
     *
     * @param tick runs on the calling thread several times a second
     * @throws IllegalStateException if a worker threw an exception, which is attached as the cause
     */
    public void run(int jobs, Runnable work, Runnable tick) {
        CountDownLatch running = new CountDownLatch(jobs);
        for (int i = 1; i <= jobs; i++) {
            Thread worker = new Thread(() -> work(work, running), "heddle-worker-" + i);
            worker.setDaemon(true);
            worker.start();
        }
        try {
            do {
                tick.run();
            } while (!running.await(POLL_MILLIS, TimeUnit.MILLISECONDS) && !isOverdue() && !abandoned);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the workers", e);
        } finally {
            if (running.getCount() > 0) {
                stop();
            }
        }
        if (crash.get() != null) {
            throw new IllegalStateException(crash.get().getMessage(), crash.get());
        }
    }

    private void work(Runnable work, CountDownLatch running) {
        try {
            work.run();
        } catch (Throwable unexpected) {
            crash.compareAndSet(null, unexpected);
            stop();
        } finally {
            running.countDown();
        }
    }

    /** Asks the workers to stop. Any thread may call this method. */
    public void stop() {
        stopNanos.compareAndSet(null, WallClock.nanos());
        onStop.run();
    }

    /** Asks the workers to stop, and lets {@link #run} return without them. */
    void abandon() {
        abandoned = true;
        stop();
    }

    public boolean isStopped() {
        return stopNanos.get() != null;
    }

    private boolean isOverdue() {
        Long stoppedNanos = stopNanos.get();
        return stoppedNanos != null && WallClock.nanos() - stoppedNanos > GRACE_NANOS;
    }
}

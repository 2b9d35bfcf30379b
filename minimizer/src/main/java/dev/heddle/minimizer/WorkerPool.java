package dev.heddle.minimizer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/** Threads that run tasks, each with an experiment of its own. */
final class WorkerPool implements AutoCloseable {
    private static final long POLL_MILLIS = 100;
    private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

    private final Supplier<? extends Experiment> experiments;
    private final ThreadLocal<Experiment> opened = new ThreadLocal<>();
    private final ThreadPoolExecutor threads;
    private final List<Thread> started = new CopyOnWriteArrayList<>();

    /** @param experiments called on each thread when it runs its first task */
    WorkerPool(Supplier<? extends Experiment> experiments, int jobs) {
        this.experiments = experiments;
        AtomicInteger number = new AtomicInteger();
        threads = new ThreadPoolExecutor(jobs, jobs, 0, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(() -> {
                work.run();
                if (opened.get() != null) {
                    opened.get().close();
                }
            }, "heddle-minimizer-" + number.incrementAndGet());
            thread.setDaemon(true);
            started.add(thread);
            return thread;
        });
    }

    /** Returns the results of all tasks, in their order, and calls {@code tick} regularly while they run. */
    <T> List<T> runAll(List<Function<Experiment, T>> tasks, Runnable tick) {
        List<Future<T>> futures = new ArrayList<>();
        for (Function<Experiment, T> task : tasks) {
            futures.add(threads.submit(() -> task.apply(experiment())));
        }
        List<T> results = new ArrayList<>();
        for (Future<T> future : futures) {
            results.add(await(future, tick));
        }
        return results;
    }

    private Experiment experiment() {
        if (opened.get() == null) {
            opened.set(experiments.get());
        }
        return opened.get();
    }

    /** Returns the result of one task. */
    <T> T run(Function<Experiment, T> task, Runnable tick) {
        return runAll(List.of(task), tick).get(0);
    }

    private static <T> T await(Future<T> future, Runnable tick) {
        while (true) {
            try {
                tick.run();
                return future.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for the workers", e);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException known
                        ? known
                        : new IllegalStateException(e.getCause().toString(), e.getCause());
            }
        }
    }

    /** Discards waiting tasks and waits up to two seconds for running tasks. */
    @Override
    public void close() {
        threads.getQueue().clear();
        threads.shutdown();
        try {
            if (threads.awaitTermination(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                // A thread closes its experiment last. Its target can be reused only after that.
                for (Thread thread : started) {
                    thread.join(CLOSE_TIMEOUT_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

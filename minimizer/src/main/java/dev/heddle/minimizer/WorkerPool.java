package dev.heddle.minimizer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Threads that run tasks, each with its own experiment. */
final class WorkerPool implements AutoCloseable {
    private static final long POLL_MILLIS = 100;
    private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

    private final Supplier<? extends Experiment> experiments;
    private final Runnable tick;
    private final Map<String, Execution> otherViolations = new LinkedHashMap<>();
    private final ThreadLocal<Experiment> opened = new ThreadLocal<>();
    private final ThreadPoolExecutor threads;
    private final List<Thread> started = new CopyOnWriteArrayList<>();

    /**
     * @param experiments called on each thread when it runs its first task
     * @param tick called regularly by the thread that waits for tasks
     */
    WorkerPool(Supplier<? extends Experiment> experiments, int jobs, Runnable tick) {
        this.experiments = experiments;
        this.tick = tick;
        threads = new ThreadPoolExecutor(jobs, jobs, 0, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(() -> {
                work.run();
                if (opened.get() != null) {
                    opened.get().close();
                }
            }, "heddle-minimizer-" + (started.size() + 1));
            thread.setDaemon(true);
            started.add(thread);
            return thread;
        });
    }

    /** Runs searches, numbered from 0, and returns the results in that order. */
    List<Descent.Result> search(int count, BiFunction<Experiment, Integer, Descent.Result> search) {
        List<Future<Descent.Result>> futures =
                IntStream.range(0, count).mapToObj(i -> threads.submit(() -> search.apply(experiment(), i))).toList();
        List<Descent.Result> results = futures.stream().map(this::await).toList();
        results.forEach(result -> result.otherViolations().forEach(otherViolations::putIfAbsent));
        return results;
    }

    /** Returns the first execution for each additional violation that the searches encountered. */
    List<Execution> otherViolations() {
        return List.copyOf(otherViolations.values());
    }

    private Experiment experiment() {
        if (opened.get() == null) {
            opened.set(experiments.get());
        }
        return opened.get();
    }

    /** Returns the result of one task. */
    <T> T run(Function<Experiment, T> task) {
        return await(threads.submit(() -> task.apply(experiment())));
    }

    private <T> T await(Future<T> future) {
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

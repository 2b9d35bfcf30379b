package dev.heddle.benchmarks;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import java.util.ArrayDeque;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;

/**
 * An executor that runs Akka's dispatchers on the thread that calls {@link #runOne}. Akka instantiates it by
 * reflection.
 */
public final class InlineExecutor extends ExecutorServiceConfigurator {
    private static final ThreadLocal<ArrayDeque<Runnable>> QUEUE = ThreadLocal.withInitial(ArrayDeque::new);

    private final ArrayDeque<Runnable> queue = QUEUE.get();

    public InlineExecutor(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
    }

    /** Runs the oldest task, if there is one. */
    static void runOne(ArrayDeque<Runnable> queue) {
        Runnable task = queue.poll();
        if (task != null) {
            task.run();
        }
    }

    /** Returns this thread's task queue, shared by all dispatchers created on this thread. */
    static ArrayDeque<Runnable> ofThisThread() {
        return QUEUE.get();
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threadFactory) {
        // The pool never starts a thread; it only provides the methods for shutting down.
        return () -> new ScheduledThreadPoolExecutor(0) {
            @Override
            public void execute(Runnable task) {
                queue.add(task);
            }
        };
    }
}

package dev.heddle.jvm.pool;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.heddle.jvm.process.SimulatedMachine;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.WaitingThreads;
import dev.heddle.jvm.thread.WorkerPool;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;

/**
 * The {@link ForkJoinPool#commonPool} of one process. Plain tasks, such as those of a {@link CompletableFuture}, go to
 * a {@link Pool}. Only tasks that fork and join need the real threads of the superclass, unless the process's system
 * properties name a thread factory.
 */
public final class CommonPool extends ForkJoinPool {
    public static final int PARALLELISM = SimulatedMachine.PROCESSORS - 1;
    private static final String NAME = "ForkJoinPool.commonPool-worker";
    private static final String PROPERTY_PREFIX = "java.util.concurrent.ForkJoinPool.common.";

    private final SimulatedProcess process;
    private final Pool plain;
    private final WaitingThreads awaitingQuiescence = new WaitingThreads();
    /** The factory that the system properties name, or null. */
    private final ForkJoinWorkerThreadFactory configuredFactory;
    /** The number of plain tasks that wait for quiescence. Like the JDK, this pool counts them as inactive. */
    private int waitingTasks;

    private CommonPool(SimulatedProcess process, ForkJoinWorkerThreadFactory configuredFactory) {
        super(PARALLELISM, pool -> newThread(pool, process, configuredFactory),
                configured(process, "exceptionHandler", Thread.UncaughtExceptionHandler.class), false);
        // Give back the pool number that the superclass constructor took, because the real common pool does not consume
        // one.
        process.statics().giveBack("ForkJoinPool");
        this.process = process;
        this.configuredFactory = configuredFactory;
        plain = new Pool(process, new WorkerPool.Kind(NAME, PARALLELISM, WorkerPool.Style.COMMON));
        plain.onRelease(awaitingQuiescence::signal);
    }

    /** Returns the pool of a process, and creates it on first use. */
    public static ForkJoinPool of(SimulatedProcess process) {
        return process.singleton(CommonPool.class,
                () -> new CommonPool(process, configured(process, "threadFactory", ForkJoinWorkerThreadFactory.class)));
    }

    /** Returns an instance of the class that a system property names, or null. Like the JDK, ignores any failure. */
    private static <T> T configured(SimulatedProcess process, String property, Class<T> type) {
        String name = System.getProperty(PROPERTY_PREFIX + property);
        if (name == null) {
            return null;
        }
        try {
            return type.cast(process.loader().loadClass(name).getConstructor().newInstance());
        } catch (ReflectiveOperationException | ClassCastException unusable) {
            return null;
        }
    }

    private static ForkJoinWorkerThread newThread(
            ForkJoinPool pool, SimulatedProcess process, ForkJoinWorkerThreadFactory factory) {
        ForkJoinWorkerThread thread = factory == null ? new ForkJoinWorkerThread(pool) {} : factory.newThread(pool);
        // The superclass names its threads like those of any other pool. A factory may have chosen another name.
        if (thread != null && thread.getName().startsWith("ForkJoinPool-")) {
            thread.setName(NAME + "-" + (PARALLELISM + 1 + process.statics().next(NAME)));
        }
        return thread;
    }

    @Override
    public ForkJoinWorkerThreadFactory getFactory() {
        return configuredFactory == null ? super.getFactory() : configuredFactory;
    }

    /**
     * Runs a task in the common pool of the caller's process. That may be a different pool, because an application may
     * keep this pool in a static field that all nodes share.
     */
    @Override
    public void execute(Runnable task) {
        SimulatedProcess caller = SimulatedProcess.current();
        if (caller != null && caller != process) {
            of(caller).execute(task);
        } else if (process.node() == null) {
            process.jvm().defer(task);
        } else if (configuredFactory != null) {
            super.execute(task);
        } else {
            plain.execute(task);
        }
    }

    @Override
    public boolean isQuiescent() {
        return plainTasksOfOthers() == 0 && super.isQuiescent();
    }

    @Override
    public boolean awaitQuiescence(long timeout, TimeUnit unit) {
        long endNanos = endOf(timeout, unit);
        boolean interrupted = Thread.interrupted();
        try {
            while (!awaitPlainTasks(endNanos) && Thread.interrupted()) {
                interrupted = true;
            }
            return plainTasksOfOthers() == 0 && super.awaitQuiescence(endNanos - process.clockNanos(), NANOSECONDS);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for quiescence, because the common pool never terminates. */
    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long endNanos = endOf(timeout, unit);
        if (awaitPlainTasks(endNanos)) {
            super.awaitQuiescence(endNanos - process.clockNanos(), NANOSECONDS);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return false;
    }

    private long endOf(long timeout, TimeUnit unit) {
        return process.clockNanos() + Math.min(unit.toNanos(timeout), Long.MAX_VALUE / 2);
    }

    /** Waits until no other plain task is active. Returns false after the deadline or an interrupt. */
    private boolean awaitPlainTasks(long endNanos) {
        SimulatedThread caller = SimulatedThread.current();
        if (caller == null) {
            return plainTasksOfOthers() == 0;
        }
        int own = caller.pool() == plain ? 1 : 0;
        waitingTasks += own;
        awaitingQuiescence.signal();
        try {
            return awaitingQuiescence.await(() -> plain.jobCount() == waitingTasks, endNanos - process.clockNanos());
        } finally {
            waitingTasks -= own;
        }
    }

    /** Returns the number of plain tasks that have not ended, except for the caller's and those that wait here. */
    private int plainTasksOfOthers() {
        SimulatedThread caller = SimulatedThread.current();
        return plain.jobCount() - waitingTasks - (caller != null && caller.pool() == plain ? 1 : 0);
    }

    @Override
    public void shutdown() {
        // The common pool cannot be shut down.
    }

    @Override
    public void close() {
        // Nor can it be closed.
    }

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }
}

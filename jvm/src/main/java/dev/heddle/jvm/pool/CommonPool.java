package dev.heddle.jvm.pool;

import dev.heddle.jvm.process.SimulatedMachine;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.WorkerPool;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;

/**
 * The {@link ForkJoinPool#commonPool} of one process. Plain tasks, such as those of a {@link CompletableFuture}, go to
 * a {@link Pool}. Only tasks that fork and join need the real threads of the superclass.
 */
public final class CommonPool extends ForkJoinPool {
    public static final int PARALLELISM = SimulatedMachine.PROCESSORS - 1;
    private static final String NAME = "ForkJoinPool.commonPool-worker";

    private final SimulatedProcess process;
    private final Pool plain;

    private CommonPool(SimulatedProcess process) {
        super(PARALLELISM, pool -> newThread(pool, process), null, false);
        // Give back the pool number that the superclass constructor took, because the real common pool does not consume
        // one.
        process.statics().giveBack("ForkJoinPool");
        this.process = process;
        boolean compensates = true;
        plain = new Pool(process, new WorkerPool.Kind(NAME, PARALLELISM, compensates));
    }

    /** Returns the pool of a process, and creates it on first use. */
    public static ForkJoinPool of(SimulatedProcess process) {
        return process.singleton(CommonPool.class, () -> new CommonPool(process));
    }

    private static ForkJoinWorkerThread newThread(ForkJoinPool pool, SimulatedProcess process) {
        ForkJoinWorkerThread thread = new ForkJoinWorkerThread(pool) {};
        thread.setName(NAME + "-" + (PARALLELISM + 1 + process.statics().next(NAME)));
        return thread;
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
        } else {
            plain.execute(task);
        }
    }

    @Override
    public void shutdown() {
        // The common pool cannot be shut down.
    }

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }
}

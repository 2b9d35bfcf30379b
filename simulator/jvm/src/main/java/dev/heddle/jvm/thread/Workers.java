package dev.heddle.jvm.thread;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.jvm.stack.StackBottom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The interchangeable threads of a pool. They have no stacks of their own: a worker borrows the engine's, and keeps it
 * only while it is suspended.
 */
public final class Workers {
    /** The number of threads across which a pool rotates its work, even if one would be enough. */
    private static final int ROTATING = 3;

    private final AbstractProcess process;
    private final String name;
    private final Deque<SimulatedThread> idle = new ArrayDeque<>();
    private final WorkerPool pool;
    private int count;
    private long turns;

    /** @param pool null for threads that are not in a pool */
    public Workers(AbstractProcess process, String name, WorkerPool pool) {
        this.process = process;
        this.name = name;
        this.pool = pool;
    }

    /** Runs code on a worker, and reports any exception to the engine. */
    public void run(Endpoint owner, Runnable code) {
        call(owner, () -> {
            SimulatedThread worker = SimulatedThread.current();
            try {
                code.run();
            } catch (Throwable thrown) {
                process.threads.taskFailed(worker, thrown);
            }
            return null;
        });
    }

    /** Runs code on a worker, returns its result and propagates its exceptions. */
    <T> T call(Endpoint owner, Supplier<T> code) {
        Carrier carrier = Carrier.current();
        if (carrier == null || carrier.runtime != process.runtime) {
            return process.runtime.observe(() -> call(owner, code));
        }
        SimulatedThread worker = next();
        return threadOf(worker).runJob(carrier, () -> StackBottom.ofWorker(() -> {
            worker.mount(owner);
            try {
                return code.get();
            } finally {
                giveBack(worker);
            }
        }));
    }

    private static WorkerThread threadOf(SimulatedThread worker) {
        return Objects.requireNonNull(WorkerThread.of(worker.thread));
    }

    private SimulatedThread next() {
        SimulatedThread worker = nextIdle();
        if (worker != null) {
            return threadOf(worker).isKept() ? worker : new SimulatedThread(process, worker.name, pool);
        }
        count++;
        return new SimulatedThread(process, pool == null && count == 1 ? name : name + "-" + count, pool);
    }

    /** Returns the worker that ran last or the one that has been idle longest, or null if a new one has to start. */
    private SimulatedThread nextIdle() {
        if (pool == null || process.node() == null) {
            return idle.poll();
        }
        boolean reusesLast = process.runtime.choose(2, turns) == 0;
        turns++;
        if (reusesLast) {
            return idle.poll();
        }
        if (count < Math.min(ROTATING, pool.kind().size())) {
            return null;
        }
        return idle.pollLast();
    }

    private void giveBack(SimulatedThread worker) {
        try {
            if (worker.real.isOutermost()) {
                process.runtime.runDeferred();
            }
        } finally {
            worker.unmount();
            // A virtual thread ends with its job, and so do its thread-local variables.
            if (pool == null || pool.kind().style() != WorkerPool.Style.VIRTUAL) {
                idle.push(worker);
            } else {
                threadOf(worker).end();
                process.runtime.locks.notifyWaiters(process.runtime, worker.thread, true);
            }
            assert idle.size() <= count : "a worker has been given back twice";
        }
    }
}

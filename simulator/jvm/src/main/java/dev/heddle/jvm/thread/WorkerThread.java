package dev.heddle.jvm.thread;

import dev.heddle.jvm.fiber.CurrentThread;
import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.fiber.ThreadInternals;
import dev.heddle.jvm.rewriting.ObjectHeader;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Thread} of one of a pool's {@link Workers}. It has no stack: the JVM takes it for the current thread while
 * the worker runs on the stack of its lender, which is any thread of the execution. Meanwhile it has the lender's real
 * id, so that the JVM and the engine see no change of thread. Applications see simulated ids.
 *
 * <p>A debugger cannot stop such a thread. With a debugger, the operating system starts it, and a {@link Relay} joins
 * its stack to the lender's.
 */
final class WorkerThread {
    final SimulatedThread worker;
    /** The object that the JVM and the application see. */
    final Thread thread;
    /** The real id that the thread has got at its creation. */
    final long ownId;
    private final @Nullable Relay relay;
    private boolean isKept;

    /** The thread of a dispatcher. */
    static final class Plain extends Thread {
        private final WorkerThread own;

        Plain(WorkerThread own) {
            super(null, null, "", 0, false);
            this.own = own;
        }

        @Override
        public void run() {
            own.serve();
        }
    }

    /** The thread of a task in the common pool. Its work queue is not registered, so the JDK must not use that. */
    static final class OfCommonPool extends ForkJoinWorkerThread {
        private final WorkerThread own;

        OfCommonPool(WorkerThread own, ForkJoinPool pool) {
            super(null, pool, false);
            this.own = own;
        }

        /** Returns the index that the worker's name implies. */
        @Override
        public int getPoolIndex() {
            return Integer.parseInt(own.worker.name.substring(own.worker.name.lastIndexOf('-') + 1)) - 1;
        }

        @Override
        public void run() {
            own.serve();
        }
    }

    /**
     * Must be called outside of any simulation.
     *
     * @param commonPool the common pool, if the worker runs its tasks
     */
    WorkerThread(SimulatedThread worker, @Nullable ForkJoinPool commonPool) {
        this.worker = worker;
        thread = commonPool == null ? new Plain(this) : new OfCommonPool(this, commonPool);
        ownId = thread.threadId();
        thread.setName(worker.name);
        thread.setDaemon(worker.pool != null && worker.pool.kind().style().hasDaemons());
        ObjectHeader.assignHash(thread, worker.name.hashCode());
        ThreadInternals.markAsWaiting(thread);
        isKept = true;
        relay = Fibers.hasDebugger() ? new Relay(thread, worker.process.runtime.world.threads()) : null;
        if (relay != null) {
            worker.process.startedWorkers.add(this);
            ThreadInternals.start(thread);
        }
    }

    /** Returns null for a thread that is not a worker's. */
    static @Nullable WorkerThread of(@Nullable Thread thread) {
        if (thread instanceof Plain plain) {
            return plain.own;
        }
        return thread instanceof OfCommonPool ofPool ? ofPool.own : null;
    }

    /** Returns the thread that has the turn for a thread: a busy worker's lender, or else the thread itself. */
    static Thread ownerOfStack(Thread thread) {
        WorkerThread own = of(thread);
        return own != null && own.isBusy() ? own.worker.carrier.thread : thread;
    }

    /** Returns true for a worker that the operating system has started. */
    static boolean isRelayed(Thread thread) {
        WorkerThread own = of(thread);
        return own != null && own.relay != null;
    }

    private void serve() {
        if (relay != null) {
            relay.serve();
        }
    }

    /** Returns true while the worker has a lender. */
    boolean isBusy() {
        return worker.carrier != null;
    }

    /** Returns true if the worker is busy, or its pool keeps it for another job. */
    boolean isKept() {
        return isKept;
    }

    /** Ends this thread, at the latest when its current job returns. */
    void end() {
        isKept = false;
        ThreadInternals.markAsEnded(thread);
        if (relay != null) {
            relay.close();
            worker.process.startedWorkers.remove(this);
        }
    }

    /** Runs a job of the worker on top of the calling code. */
    <T extends @Nullable Object> @Nullable T runJob(Carrier lender, Supplier<T> job) {
        // A job within the code of the same process is a part of that code.
        boolean isNested = lender.mounted != null && lender.mounted.process == worker.process;
        thread.setContextClassLoader(isNested ? Thread.currentThread().getContextClassLoader() : worker.process.loader);
        worker.carrier = lender;
        try {
            return relay == null ? runOnStackOf(lender.thread, job) : relay.call(() -> runOnOwnStack(job), null);
        } finally {
            worker.carrier = null;
            RealThread.clearInterrupt(thread);
            if (relay != null && worker.process.node() == null) {
                // The background process never ends, so nothing else would end this thread.
                end();
            }
        }
    }

    private <T extends @Nullable Object> T runOnStackOf(Thread lender, Supplier<T> job) {
        Thread outer = Thread.currentThread();
        ThreadInternals.attach(thread, lender);
        // Only the end of a started thread frees these.
        ThreadInternals.moveBuffers(outer, thread);
        try {
            return CurrentThread.callAs(thread, job);
        } finally {
            ThreadInternals.moveBuffers(thread, outer);
            ThreadInternals.detach(thread);
        }
    }

    private <T extends @Nullable Object> T runOnOwnStack(Supplier<T> job) {
        try {
            return job.get();
        } finally {
            // The caller goes on while this thread parks or ends, which must then be no part of the simulation.
            worker.carrier = null;
            RealThread.clearInterrupt(thread);
        }
    }

    /** Runs code that passes the turn on, and must therefore run as the {@linkplain #ownerOfStack lender}. */
    static void asOwnerOfStack(Runnable code) {
        WorkerThread own = of(Thread.currentThread());
        if (own == null) {
            code.run();
        } else if (own.relay == null) {
            own.runAsLender(code);
        } else {
            own.relay.call(() -> {
                asOwnerOfStack(code);
                return own;
            }, own.worker.inWait ? own.worker.lock : null);
        }
    }

    private void runAsLender(Runnable code) {
        Thread lender = worker.carrier.thread;
        ThreadInternals.detach(thread);
        try {
            CurrentThread.callAs(lender, () -> {
                code.run();
                return lender;
            });
        } finally {
            // The lender may go on with another host.
            ThreadInternals.attach(thread, lender);
        }
    }
}

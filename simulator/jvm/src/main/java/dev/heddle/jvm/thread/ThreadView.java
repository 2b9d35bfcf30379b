package dev.heddle.jvm.thread;

import dev.heddle.jvm.fiber.Fibers;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The simulated threads as the application sees them through the methods of {@link Thread}. */
public final class ThreadView {
    private ThreadView() {}

    /** Returns the interrupt status of a thread other than the caller. */
    public static boolean isInterrupted(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        return thread != null && thread.interrupted;
    }

    /** Returns true if a thread has been started, and its code has not ended. */
    public static boolean isAlive(Thread target) {
        WorkerThread own = WorkerThread.of(target);
        if (own != null) {
            return own.isKept() && own.worker.process.isAlive();
        }
        SimulatedThread thread = Carrier.current() == null ? null : SimulatedThread.on(target);
        return thread == null ? target.isAlive() : thread.state != SimulatedThread.State.ENDED;
    }

    /** Returns true for a virtual thread, and for a worker that represents one. */
    public static boolean isVirtual(Thread target) {
        WorkerThread own = WorkerThread.of(target);
        if (own != null) {
            return own.worker.pool != null && own.worker.pool.kind().style() == WorkerPool.Style.VIRTUAL;
        }
        return target.isVirtual();
    }

    /** Returns true for a thread of a fork-join pool, unless it is a worker that only represents one. */
    public static boolean hasWorkQueue(Object target) {
        return target instanceof ForkJoinWorkerThread && !(target instanceof WorkerThread.OfCommonPool);
    }

    /** Returns a real id that no other thread has. */
    public static long uniqueId(Thread target) {
        WorkerThread own = WorkerThread.of(target);
        return own == null ? target.threadId() : own.ownId;
    }

    /** Returns the state of a thread that has a {@linkplain SimulatedThread#on counterpart}. */
    public static Thread.State state(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread.spinning.isPausing()) {
            return Thread.State.RUNNABLE;
        }
        return switch (thread.state) {
            case NEW, RUNNING, READY, PREEMPTED, SYNCING -> Thread.State.RUNNABLE;
            case PARKED, SLEEPING, WAITING -> thread.waitsForever() ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
            case BLOCKED -> Thread.State.BLOCKED;
            case ENDED -> Thread.State.TERMINATED;
        };
    }

    /** Returns true for a suspended fiber and for another worker, whose stacks the JVM cannot tell. */
    public static boolean hasHiddenStack(Thread target) {
        WorkerThread own = WorkerThread.of(target);
        if (own != null) {
            return target != Thread.currentThread() && !(own.isBusy() && WorkerThread.isRelayed(target));
        }
        return Fibers.isSuspended(target);
    }

    /** Returns a {@linkplain #hasHiddenStack hidden stack}. Uses no lambda, for the sake of {@link Parking}. */
    public static StackTraceElement[] hiddenStack(Thread target) {
        WorkerThread own = WorkerThread.of(target);
        if (own != null) {
            return own.isBusy() ? WorkerThread.ownerOfStack(target).getStackTrace() : new StackTraceElement[0];
        }
        return Unsimulated.call(new StackOfFiber(target));
    }

    private record StackOfFiber(Thread thread) implements Supplier<StackTraceElement[]> {
        @Override
        public StackTraceElement[] get() {
            return Fibers.stackOf(thread);
        }
    }

    /**
     * Returns the busy workers sorted by name, followed by the application's threads in start order. The
     * JDK lists no virtual thread. An observer sees only itself.
     */
    public static List<Thread> liveIn(AbstractProcess process) {
        SimulatedThread caller = SimulatedThread.current();
        if (caller == null) {
            return List.of(Thread.currentThread());
        }
        Stream<SimulatedThread> workers = Stream.concat(Stream.of(caller), process.runtime.suspended.stream())
                .filter(thread -> thread.process == process && !thread.isApplicationThread())
                .sorted(Comparator.comparing(thread -> thread.name));
        // A worker may run nested inside another thread's code. Only the innermost one occupies the real thread.
        return Stream.concat(workers, process.threads.live())
                .filter(thread -> thread.state != SimulatedThread.State.ENDED && thread.carrier.mounted == thread)
                .map(thread -> thread.thread).filter(thread -> !isVirtual(thread)).toList();
    }
}

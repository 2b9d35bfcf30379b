package dev.heddle.jvm.thread;

import dev.heddle.jvm.fiber.Fibers;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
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
        SimulatedThread thread = Carrier.current() == null ? null : SimulatedThread.on(target);
        return thread == null ? target.isAlive() : thread.state != SimulatedThread.State.ENDED;
    }

    /**
     * Returns false for a worker that represents the main thread or the thread of a dispatcher. The threads that a
     * worker creates inherit this value.
     */
    public static boolean isDaemon(Thread target) {
        SimulatedThread thread = Carrier.current() == null ? null : SimulatedThread.on(target);
        if (thread == null || thread.isApplicationThread()) {
            return target.isDaemon();
        }
        return thread.pool != null && thread.pool.kind().style().hasDaemons();
    }

    /** Returns true for a virtual thread, and for a worker that represents one. */
    public static boolean isVirtual(Thread target) {
        SimulatedThread thread = Carrier.current() == null ? null : SimulatedThread.on(target);
        if (thread == null || thread.isApplicationThread()) {
            return target.isVirtual();
        }
        return thread.pool != null && thread.pool.kind().style() == WorkerPool.Style.VIRTUAL;
    }

    /** Returns the state of a real thread that a simulated thread occupies. */
    public static Thread.State state(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread.spinning.isPausing()) {
            return Thread.State.RUNNABLE;
        }
        return switch (thread.state) {
            case NEW, RUNNING, READY, PREEMPTED -> Thread.State.RUNNABLE;
            case PARKED, SLEEPING, WAITING -> thread.waitsForever() ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
            case BLOCKED -> Thread.State.BLOCKED;
            case ENDED -> Thread.State.TERMINATED;
        };
    }

    /** Returns the stack of a suspended fiber. Uses no lambda, for the sake of {@link Parking}. */
    public static StackTraceElement[] stackOfFiber(Thread target) {
        return Unsimulated.call(new StackOfFiber(target));
    }

    private record StackOfFiber(Thread thread) implements Supplier<StackTraceElement[]> {
        @Override
        public StackTraceElement[] get() {
            return Fibers.stackOf(thread);
        }
    }

    /** Returns the name of a thread. A worker has the name that a real pool thread would have. */
    public static String name(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        return thread == null || thread.isApplicationThread() ? target.getName() : thread.name;
    }

    /** Renames a thread. A worker keeps the name, and not the real thread that it has borrowed. */
    public static void rename(Thread target, String name) {
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread == null || thread.isApplicationThread()) {
            target.setName(name);
        } else {
            thread.name = Objects.requireNonNull(name, "name");
        }
    }

    /**
     * Returns the busy workers sorted by name, followed by the application's threads in start order. An
     * idle worker has no {@link Thread}, and the JDK lists no virtual thread. An observer sees only itself.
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
                .map(thread -> thread.carrier.thread).filter(thread -> !isVirtual(thread)).toList();
    }
}

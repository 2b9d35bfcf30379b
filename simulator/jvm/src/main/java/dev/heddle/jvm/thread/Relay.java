package dev.heddle.jvm.thread;

import dev.heddle.harness.world.thread.ExecutionThreads;
import dev.heddle.jvm.rewriting.Memory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Two of the operating system's threads that act as one stack: a worker's own, and the caller of its current job. Each
 * can call code on the other, and serves the other's calls until its own returns.
 */
final class Relay {
    private final Thread own;
    private final ExecutionThreads turns;
    /** The innermost call that has not returned, or null. */
    private volatile @Nullable Call<?> innermost;
    /** The thread that may go on. */
    private volatile @Nullable Thread active;
    private volatile boolean isClosed;

    /** A call from one thread to the other. */
    private static final class Call<T extends @Nullable Object> {
        final Thread caller = Thread.currentThread();
        final Supplier<T> code;
        /** The monitor that the caller releases during the call, or null. */
        final @Nullable Object released;
        @Nullable
        T result;
        @Nullable
        Throwable thrown;

        Call(Supplier<T> code, @Nullable Object released) {
            this.code = code;
            this.released = released;
        }

        void run() {
            try {
                result = code.get();
            } catch (Throwable e) {
                thrown = e;
            }
        }
    }

    Relay(Thread own, ExecutionThreads turns) {
        this.own = own;
        this.turns = turns;
    }

    /** Runs the jobs on the worker's own thread, which must be the caller, until {@link #close}. */
    void serve() {
        while (!isClosed) {
            Call<?> job = active == own ? innermost : null;
            if (job == null) {
                Memory.UNSAFE.park(false, 0);
            } else {
                answer(job);
            }
        }
    }

    void close() {
        isClosed = true;
        Memory.UNSAFE.unpark(own);
    }

    /**
     * Runs code on the other thread, and returns its result.
     *
     * @param released a monitor of the caller that other threads may take meanwhile, or null
     */
    <T extends @Nullable Object> @Nullable T call(Supplier<T> code, @Nullable Object released) {
        Call<?> outer = innermost;
        Call<T> call = new Call<>(code, released);
        innermost = call;
        activate(outer == null ? own : outer.caller, null);
        awaitTurn(released);
        for (Call<?> inner = innermost; inner != null && inner != call; inner = innermost) {
            answer(inner);
            awaitTurn(released);
        }
        innermost = outer;
        if (call.thrown != null) {
            Relay.<RuntimeException>rethrow(call.thrown);
        }
        return call.result;
    }

    private void answer(Call<?> call) {
        call.run();
        activate(call.caller, call.released);
    }

    private void activate(Thread other, @Nullable Object released) {
        turns.lendTurn(other);
        if (released == null) {
            active = other;
            Memory.UNSAFE.unpark(other);
            return;
        }
        synchronized (released) {
            active = other;
            released.notifyAll();
        }
    }

    private void awaitTurn(@Nullable Object released) {
        Thread self = Thread.currentThread();
        while (active != self) {
            if (released == null) {
                Memory.UNSAFE.park(false, 0);
            } else {
                awaitNotification(released);
            }
        }
    }

    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    private static void awaitNotification(Object monitor) {
        try {
            monitor.wait();
        } catch (InterruptedException ignored) {
            // The interrupts of a suspended thread are simulated.
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void rethrow(Throwable thrown) throws E {
        throw (E) thrown;
    }
}

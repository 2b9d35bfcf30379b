package dev.heddle.jvm.fiber;

import dev.heddle.harness.world.thread.Fiber;
import dev.heddle.jvm.rewriting.Memory;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Thread} of any class that runs as a continuation. The JVM never starts that thread, but takes it for the
 * current thread while the fiber runs. So subclasses work unchanged, which the JDK's virtual threads would not allow.
 */
final class ThreadFiber implements Fiber {
    /**
     * The size from which a stack stays on its host. A suspended stack lies on the heap, where a recursion that waits
     * at each level would never overflow.
     */
    private static final long MAX_SUSPENDED_BYTES = 256 * 1024;
    private static final int SUSPENSIONS_PER_MEASUREMENT = 64;

    private static final Memory UNSAFE = Memory.UNSAFE;
    /** The continuation that a thread carries. A fiber's thread carries none, so this field keeps its own. */
    private static final long CONTINUATION = Memory.offset(Thread.class, "cont");

    private final Thread thread;
    private final Continuation continuation;
    private volatile @Nullable Thread host;
    private int suspensions;
    private boolean isTooDeep;

    ThreadFiber(Thread thread) {
        this.thread = thread;
        continuation = Continuation.of(new ThreadLife(thread), this);
        UNSAFE.putReference(thread, CONTINUATION, continuation.real());
        ThreadInternals.setStatus(thread, ThreadInternals.RUNNABLE);
    }

    /** Returns the fiber of a thread, or null if it has none or has ended. */
    static @Nullable ThreadFiber of(Thread thread) {
        ThreadFiber fiber = Continuation.fiberOf(UNSAFE.getReference(thread, CONTINUATION));
        return fiber != null && fiber.thread == thread ? fiber : null;
    }

    /** Returns the thread that this fiber runs on or blocks, or null while it is suspended. */
    @Nullable
    Thread host() {
        return host;
    }

    Continuation continuation() {
        return continuation;
    }

    @Override
    public boolean resume() {
        boolean hasEnded = runOn(Thread.currentThread());
        if (hasEnded) {
            UNSAFE.putReference(thread, CONTINUATION, null);
            ThreadInternals.markAsEnded(thread);
            return true;
        }
        suspensions++;
        if (suspensions % SUSPENSIONS_PER_MEASUREMENT == 0) {
            isTooDeep = continuation.stackBytes() > MAX_SUSPENDED_BYTES;
        }
        return false;
    }

    private boolean runOn(Thread caller) {
        host = caller;
        ThreadInternals.directTo(thread, caller);
        try {
            return CurrentThread.callAs(thread, continuation::run);
        } finally {
            ThreadInternals.detach(thread);
            host = null;
        }
    }

    @Override
    public boolean suspend() {
        try {
            return !isTooDeep && Continuation.yieldRunning();
        } catch (StackOverflowError | OutOfMemoryError tooLargeToMove) {
            return false;
        }
    }
}

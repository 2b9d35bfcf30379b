package dev.heddle.jvm.fiber;

import dev.heddle.harness.world.thread.Fiber;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The factory of fibers, and the source of their stacks and monitors. */
public final class Fibers {
    /** The system property that lets the operating system run all threads. */
    public static final String REAL_THREADS = "heddle.realThreads";

    /** False until the first fiber exists, so that a JDK without working fibers never loads their classes. */
    private static volatile boolean areInUse;

    private Fibers() {}

    /** The result of the self-test, which is computed on first use. */
    private static final class Support {
        static final boolean IS_AVAILABLE = !hasDebugger() && SelfTest.passes();
    }

    /** The answer of {@link #hasDebugger}, which is computed on first use. */
    private static final class Debugger {
        static final boolean IS_ATTACHED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.matches("-(agentlib:|agentpath:.*|Xrun)jdwp.*"));
    }

    /**
     * Returns true if this JVM has a debugger, which knows only the threads that the JVM has started. Must be called
     * outside of any simulation.
     */
    public static boolean hasDebugger() {
        return Debugger.IS_ATTACHED;
    }

    /** Returns true if threads become fibers. Must be called outside of any simulation. */
    public static boolean areEnabled() {
        return !Boolean.getBoolean(REAL_THREADS) && Support.IS_AVAILABLE;
    }

    /**
     * Returns a fiber for a new thread, or null if fibers are disabled or the thread needs a stack of its own size.
     * Must be called outside of any simulation.
     */
    public static @Nullable Fiber create(Thread thread) {
        if (!areEnabled() || ThreadInternals.hasOwnStackSize(thread)) {
            return null;
        }
        areInUse = true;
        return new ThreadFiber(thread);
    }

    private static @Nullable ThreadFiber fiberOf(Thread thread) {
        return areInUse ? ThreadFiber.of(thread) : null;
    }

    /** Returns true for a fiber that has left its host. The JVM knows nothing about such a thread. */
    public static boolean isSuspended(Thread thread) {
        ThreadFiber fiber = fiberOf(thread);
        return fiber != null && fiber.host() == null;
    }

    /** Returns the host that a fiber runs on or blocks, or else the given thread. */
    public static Thread hostOf(Thread thread) {
        ThreadFiber fiber = fiberOf(thread);
        return fiber == null ? thread : Objects.requireNonNullElse(fiber.host(), thread);
    }

    /** Returns the stack of a {@linkplain #isSuspended suspended} fiber. Must be called outside of any simulation. */
    public static StackTraceElement[] stackOf(Thread suspended) {
        return Objects.requireNonNull(fiberOf(suspended)).continuation().stackTrace();
    }

    /** Returns true if a {@linkplain #isSuspended suspended} fiber holds the monitor that a real thread needs. */
    public static boolean blocks(Thread suspended, Thread real) {
        Object awaited = Continuation.monitorAwaitedBy(real);
        return Objects.requireNonNull(fiberOf(suspended)).continuation().monitors().stream()
                .anyMatch(monitor -> monitor == awaited);
    }

    /** Returns true for the class of the frame that calls a fiber's thread. Its callers belong to the host. */
    public static boolean isBottom(String className) {
        return className.equals(ThreadLife.class.getName());
    }
}

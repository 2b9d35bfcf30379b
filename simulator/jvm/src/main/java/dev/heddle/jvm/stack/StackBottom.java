package dev.heddle.jvm.stack;

import java.util.function.Supplier;

/**
 * The frames at which the stack of simulated code ends. Their callers belong to the engine, or to the code whose real
 * thread has been borrowed.
 */
public final class StackBottom {
    private StackBottom() {}

    /** Runs the code of a pool's worker. */
    public static <T> T ofWorker(Supplier<T> code) {
        return code.get();
    }

    /** Runs code that only inspects the simulation. */
    public static <T> T ofObserver(Supplier<T> code) {
        return code.get();
    }

    /** Returns true if a frame and its callers belong to the engine, and not to the simulated code above them. */
    static boolean isAt(StackTraceElement frame) {
        return frame.getClassName().equals(StackBottom.class.getName());
    }

    /** Returns true if a frame and its callers do not belong to the worker above them. */
    static boolean endsWorker(StackWalker.StackFrame frame) {
        return frame.getDeclaringClass() == StackBottom.class && frame.getMethodName().equals("ofWorker");
    }
}

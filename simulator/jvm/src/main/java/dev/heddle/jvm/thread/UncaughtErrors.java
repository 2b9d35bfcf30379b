package dev.heddle.jvm.thread;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.rewriting.Memory;

/** The rules that tell the application's own errors from those of Heddle and of the JVM that it runs in. */
public final class UncaughtErrors {
    private static final long SUPPRESSED_OFFSET = Memory.offset(Throwable.class, "suppressedExceptions");

    private UncaughtErrors() {}

    /** Returns true if an error ends the simulation of a process, so that no handler of the application may get it. */
    public static boolean endsSimulation(Throwable thrown) {
        return thrown instanceof HookError || thrown instanceof ProcessEnded || isMemoryExhausted(thrown);
    }

    /**
     * Returns true if the real JVM has run out of memory. Returns false for an {@link OutOfMemoryError} that the
     * application has created, as a test of its error handling does.
     */
    static boolean isMemoryExhausted(Throwable thrown) {
        // A fork-join task throws a copy of its error, with the original as the cause.
        return thrown instanceof OutOfMemoryError && CauseChain.anyMatch(thrown, UncaughtErrors::isRaisedByJvm);
    }

    private static boolean isRaisedByJvm(Throwable thrown) {
        // A mock creates its error without a constructor too, but then the error has no message.
        if (thrown.getClass() != OutOfMemoryError.class || thrown.getMessage() == null) {
            return false;
        }
        // The JVM allocates its errors in advance, without the constructor that would set this field.
        if (Memory.UNSAFE.getReference(thrown, SUPPRESSED_OFFSET) == null) {
            return true;
        }
        // The JDK constructs an error if native memory or threads run out. Reflection may construct anyone's error.
        StackTraceElement[] stack = thrown.getStackTrace();
        return stack.length > 0 && "java.base".equals(stack[0].getModuleName())
                && !stack[0].getClassName().matches("jdk\\.internal\\.reflect\\..*|java\\.lang\\.invoke\\..*");
    }
}

package dev.heddle.jvm.lang;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.stack.OriginalStack;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The calls with which code inspects a stack. They show the {@link OriginalStack}, because libraries look for their
 * caller at a fixed depth, or check that they run in a static initializer.
 */
public final class StackCalls {
    private static final StackWalker CALLERS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private StackCalls() {}

    @Intercept.Call(value = "java.lang.Throwable.getStackTrace", by = Intercept.Callers.CODE_UNDER_TEST)
    public static StackTraceElement[] stackTrace(Throwable thrown) {
        return original(thrown.getStackTrace());
    }

    @Intercept.Call(value = "java.lang.Thread.getStackTrace", by = Intercept.Callers.CODE_UNDER_TEST)
    public static StackTraceElement[] stackTrace(Thread thread) {
        StackTraceElement[] real = thread.getStackTrace();
        SimulatedThread other = thread == Thread.currentThread() ? null : SimulatedThread.on(thread);
        if (other == null || !isWellFormed(real)) {
            return original(real);
        }
        return Unsimulated.call(() -> OriginalStack.ofSuspended(real, other.isInWait()));
    }

    private static StackTraceElement[] original(StackTraceElement[] real) {
        return isWellFormed(real) ? Unsimulated.call(() -> OriginalStack.of(real)) : real;
    }

    /** Returns false for the nulls that a mock or an overriding method can return. */
    private static boolean isWellFormed(StackTraceElement[] stack) {
        return stack != null && !Arrays.asList(stack).contains(null);
    }

    /** Replaces the stack traces that are about to be printed, because the JDK reads them without a call. */
    @Intercept.BeforeCall(value = "java.lang.Throwable.printStackTrace", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void beforePrinting(Throwable thrown) {
        Carrier.withoutEffect(() -> {
            restore(thrown, new ArrayList<>());
            return null;
        });
    }

    /** @param done a list, because a set would assign identity hashes */
    private static void restore(Throwable thrown, List<Throwable> done) {
        if (thrown == null || done.stream().anyMatch(other -> other == thrown)) {
            return;
        }
        done.add(thrown);
        StackTraceElement[] stack = stackTrace(thrown);
        if (isWellFormed(stack)) {
            thrown.setStackTrace(stack);
            restore(thrown.getCause(), done);
            Stream.of(thrown.getSuppressed()).forEach(suppressed -> restore(suppressed, done));
        }
    }

    @Intercept.Call(value = "java.lang.StackWalker.walk", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Object walk(StackWalker walker, Function<Stream<StackFrame>, ?> function) {
        return function.apply(frames(walker).stream());
    }

    @Intercept.Call(value = "java.lang.StackWalker.forEach", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void forEachFrame(StackWalker walker, Consumer<StackFrame> action) {
        frames(walker).forEach(action);
    }

    @Intercept.Call(value = "java.lang.StackWalker.getCallerClass", by = Intercept.Callers.CODE_UNDER_TEST)
    public static Class<?> callerClass(StackWalker walker) {
        // This call throws if the walker does not retain classes.
        walker.getCallerClass();
        List<StackFrame> frames = Unsimulated.call(() -> OriginalStack.of(CALLERS, 2));
        if (frames.size() < 2) {
            throw new IllegalCallerException("no caller");
        }
        return frames.get(1).getDeclaringClass();
    }

    private static List<StackFrame> frames(StackWalker walker) {
        return Unsimulated.call(() -> OriginalStack.of(walker, Integer.MAX_VALUE));
    }
}

package dev.heddle.invariants;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.FailedExit;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.text.SourceLocation;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.MissingClass;
import dev.heddle.harness.world.error.MissingOption;
import java.util.List;
import java.util.Objects;

/**
 * No uncaught exception: no exception escapes from a handler or a thread, and no process exits with an error.
 *
 * <p>The engine decides which exceptions count ({@link Cluster#failure()}); injected ones do not. A violation is
 * identified by the exception's class and by its top frame in the application, if it has one. An exception wrapped in
 * others is identified by the first in the cause chain that has such a frame, or else by the last cause. Everything
 * else varies between runs or with unrelated code changes: line numbers, numbers in generated names, the depth
 * of an overflowing stack, and the stack of exceptions that the JVM throws from optimized code.
 */
final class NoUncaughtException {
    static final String ID = Failure.INVARIANT;
    private static final int MAX_CAUSES = 16;

    private NoUncaughtException() {}

    static Violation check(Cluster cluster) {
        Failure failure = cluster.failure();
        return failure == null ? null : violation(cluster.name(failure.node()), failure);
    }

    private static Violation violation(String node, Failure failure) {
        Throwable thrown = failure.cause();
        Throwable origin = origin(thrown);
        String frame = topFrame(origin);
        // A class initializer error has no message of its own.
        Throwable reason = origin instanceof ExceptionInInitializerError && origin.getCause() != null
                ? origin.getCause()
                : origin;
        String wrapped = reason == thrown ? "" : ", caused by " + Text.line(StableText.of(reason));
        String detail = MissingClass.of(origin)
                .map(missing -> MissingClass.explain(failure.actor(), missing))
                .orElseGet(() -> Text.line(failure.actor()) + " " + Text.line(action(thrown)) + wrapped
                        + (frame == null ? "" : " in " + frame)
                        + (isWithoutStack(origin) ? " (no stack trace)" : "")
                        + CauseChain.causes(reason, cause -> Text.line(StableText.of(cause)))
                        + MissingOption.hint(thrown));
        return new Violation(ID, List.of(node), className(origin) + location(origin, frame), detail)
                .showing(failure.actor(), StableText.of(thrown), StableText.of(reason), Objects.toString(frame, ""));
    }

    private static String action(Throwable thrown) {
        return thrown instanceof FailedExit ? thrown.getMessage() : "threw " + StableText.of(thrown);
    }

    /**
     * Returns the class to report. If a class initializer fails, only the first use of the class throws {@code
     * ExceptionInInitializerError}; later uses throw {@code NoClassDefFoundError}.
     */
    private static String className(Throwable thrown) {
        return thrown instanceof NoClassDefFoundError && thrown.getCause() instanceof ExceptionInInitializerError
                ? ExceptionInInitializerError.class.getName()
                : thrown.getClass().getName();
    }

    private static String location(Throwable origin, String frame) {
        if (origin instanceof VirtualMachineError) {
            return "";
        } else if (isWithoutStack(origin)) {
            return Violation.NOWHERE;
        }
        return frame == null ? "" : "@" + frame;
    }

    private static boolean isWithoutStack(Throwable thrown) {
        return thrown.getStackTrace().length == 0;
    }

    /** Returns the first exception in the cause chain that has an application frame, or the last cause. */
    private static Throwable origin(Throwable thrown) {
        Throwable last = thrown;
        for (int i = 0; i < MAX_CAUSES; i++) {
            if (topFrame(last) != null || CauseChain.causeOf(last) == null) {
                return last;
            }
            last = CauseChain.causeOf(last);
        }
        return last;
    }

    /**
     * Returns the top application frame as class and method, or null. The search stops at the engine and at a library's
     * class initializer, whose caller is whichever code happened to need the class first.
     */
    private static String topFrame(Throwable thrown) {
        for (StackTraceElement frame : thrown.getStackTrace()) {
            String type = frame.getClassName();
            if (ApplicationCode.contains(type)) {
                // The generated accessor of a static field throws only if the class's initializer does.
                String method = frame.getMethodName().replaceFirst("^heddle\\$[gs]et\\$.*", "<clinit>");
                return Text.line(type) + "." + SourceLocation.withoutNumbers(method);
            } else if (type.equals(World.class.getName()) || frame.getMethodName().equals("<clinit>")) {
                return null;
            }
        }
        return null;
    }
}

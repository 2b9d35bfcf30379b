package dev.heddle.libraries;

import dev.heddle.jvm.concurrent.FutureCalls;
import dev.heddle.system.reflection.Internals;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import scala.Function1;
import scala.PartialFunction;
import scala.util.Failure;

/** The hooks that detect when an application reads a Scala future's exception; see {@link FutureCalls}. */
public final class ScalaFutures {
    /** Scala's codes for the callbacks that handle a failure: transform(With) and recover(With). */
    private static final Set<Integer> HANDLERS = Set.of(3, 4, 7, 8);
    private static final int ON_COMPLETE = 6;

    private ScalaFutures() {}

    /**
     * Records that a failure was read if the callback handles failures. Other callbacks, such as {@code map}, only
     * propagate it.
     */
    public static void beforeCallback(Object callback, Object result) {
        if (result instanceof Failure<?> failure) {
            int kind = (Integer) Internals.read(callback, "_xform");
            if (kind == ON_COMPLETE) {
                FutureCalls.beforeCallbackRuns(callback, failure.exception());
            } else if (HANDLERS.contains(kind)) {
                FutureCalls.beforeFailureIsRead(failure.exception());
            }
        }
    }

    /** Records that a failure was read, if the future has one. */
    public static void afterRead(AtomicReference<?> promise) {
        Object state = promise.getPlain();
        if (state instanceof AtomicReference<?> link) {
            afterRead(link);
        } else if (state instanceof Failure<?> failure) {
            FutureCalls.beforeFailureIsRead(failure.exception());
        }
    }

    /** Records an exception that completes a promise. In Scala 2.12, a future's own code fails in this way too. */
    public static void beforePromiseCompletes(Object promise, Object result) {
        if (!(result instanceof Failure<?> failure)) {
            return;
        }
        if (Stream.of(failure.exception().getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("scala.concurrent.impl.CallbackRunnable"))) {
            FutureCalls.beforeFutureFails(failure.exception());
        } else {
            FutureCalls.beforeHandOver(promise, failure.exception());
        }
    }

    /** Like {@link #beforeCallback}, for Scala 2.12. */
    public static void beforeOldCallback(Object callback, Object result) {
        if (result instanceof Failure<?> failure) {
            Object function = Internals.read(callback, "onComplete");
            if (!function.getClass().getName().startsWith("scala.concurrent.")) {
                FutureCalls.beforeCallbackRuns(callback, failure.exception());
            } else if (handlesFailures(function)) {
                FutureCalls.beforeFailureIsRead(failure.exception());
            }
        }
    }

    /**
     * Distinguishes Scala 2.12 callbacks by the function that they capture. A callback from the {@code impl} package
     * only wraps another callback; {@code recover} captures a partial function, and {@code map} a total one.
     */
    private static boolean handlesFailures(Object callback) {
        String name = callback.getClass().getName();
        return !name.startsWith("scala.concurrent.") || Stream.of(callback.getClass().getDeclaredFields())
                .filter(field -> Function1.class.isAssignableFrom(field.getType()))
                .map(field -> Internals.read(callback, field)).findFirst()
                .map(inner -> name.contains(".impl.") ? handlesFailures(inner) : inner instanceof PartialFunction)
                .orElse(true);
    }
}

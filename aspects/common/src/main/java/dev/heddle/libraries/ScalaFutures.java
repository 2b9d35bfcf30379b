package dev.heddle.libraries;

import dev.heddle.api.internal.reflection.Internals;
import dev.heddle.jvm.FutureCalls;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** The ways in which an application reads the exception of a Scala future; see {@link FutureCalls}. */
public final class ScalaFutures {
    /** Scala's codes for the callbacks that get a failure: transform(With), onComplete and recover(With). */
    private static final Set<Integer> HANDLERS = Set.of(3, 4, 6, 7, 8);

    private ScalaFutures() {}

    /** Records a read if a callback gets a failure. Others, such as {@code map}, only pass it on. */
    public static void beforeCallback(Object callback, Object result) {
        if (isFailure(result) && HANDLERS.contains((Integer) Internals.read(callback, "_xform"))) {
            FutureCalls.beforeFailureIsRead();
        }
    }

    /** Records a read unless the future has succeeded. */
    public static void beforeRead(Object promise) {
        if (!((AtomicReference<?>) promise).getPlain().getClass().getName().equals("scala.util.Success")) {
            FutureCalls.beforeFailureIsRead();
        }
    }

    private static boolean isFailure(Object result) {
        return result.getClass().getName().equals("scala.util.Failure");
    }
}

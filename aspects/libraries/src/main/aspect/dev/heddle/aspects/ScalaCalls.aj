package dev.heddle.aspects;

import dev.heddle.jvm.concurrent.FutureCalls;
import dev.heddle.libraries.GlobalContext;
import dev.heddle.libraries.ScalaFutures;
import dev.heddle.loading.Advises;
import java.util.concurrent.atomic.AtomicReference;

/** Advice that gives each process its own global execution context, and detects exceptions that futures swallow. */
public aspect ScalaCalls {
    private static final String PROMISE = "scala.concurrent.impl.Promise$DefaultPromise";
    /** A future that a callback completes. Scala 2.12 has no such class. */
    private static final String TRANSFORMATION = "scala.concurrent.impl.Promise$Transformation";
    /** A callback in Scala 2.12. Later versions have no such class. */
    private static final String CALLBACK = "scala.concurrent.impl.CallbackRunnable";

    @Advises(value = "scala.concurrent.ExecutionContext$", method = "global")
    Object around() : execution(* scala.concurrent.ExecutionContext*.global()) {
        return GlobalContext.INSTANCE;
    }

    /** In Scala 2.12, {@code Implicits.global} caches its result, so it needs its own advice. */
    @Advises(value = "scala.concurrent.ExecutionContext$Implicits$", method = "global")
    Object around() : execution(* scala.concurrent.ExecutionContext*..*.global()) {
        return GlobalContext.INSTANCE;
    }

    @Advises(value = TRANSFORMATION, method = "handleFailure", ifPresent = TRANSFORMATION, optional = true)
    before(Throwable thrown) : execution(* scala.concurrent.impl..*.handleFailure(..)) && args(thrown, *) {
        FutureCalls.beforeFutureFails(thrown);
    }

    @Advises(value = TRANSFORMATION, method = "submitWithValue", ifPresent = TRANSFORMATION, optional = true)
    before(Object callback, Object result) : execution(* scala.concurrent.impl..*.submitWithValue(*))
            && this(callback) && args(result) {
        ScalaFutures.beforeCallback(callback, result);
    }

    @Advises(value = PROMISE, method = "tryComplete", optional = true)
    before(Object promise, Object result) : execution(* scala.concurrent.impl..*.tryComplete(*))
            && this(promise) && args(result) {
        ScalaFutures.beforePromiseCompletes(promise, result);
    }

    @Advises(value = CALLBACK, method = "executeWithValue", ifPresent = CALLBACK, optional = true)
    before(Object callback, Object result) : execution(* scala.concurrent.impl..*.executeWithValue(*))
            && this(callback) && args(result) {
        ScalaFutures.beforeOldCallback(callback, result);
    }

    @Advises(value = PROMISE, method = {"result", "value"}, optional = true)
    after(AtomicReference promise) : (execution(* scala.concurrent.impl..*.result(..))
            || execution(* scala.concurrent.impl..*.value())) && this(promise) {
        ScalaFutures.afterRead(promise);
    }
}

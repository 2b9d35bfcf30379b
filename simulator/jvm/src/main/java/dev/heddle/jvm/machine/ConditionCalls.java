package dev.heddle.jvm.machine;

import static dev.heddle.jvm.rewriting.Intercept.Callers.CODE_UNDER_TEST;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.ThreadWaits;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;

/** Spurious wake-ups of conditions. The JDK's implementation parks in a loop, so waking its thread is not enough. */
@SuppressWarnings("WaitNotInLoop") // The loops are the application's business.
public final class ConditionCalls {
    private static final String CONDITION = "java.util.concurrent.locks.Condition";

    private ConditionCalls() {}

    @Intercept.Call(value = CONDITION + ".await", by = CODE_UNDER_TEST)
    public static void await(Condition condition) throws InterruptedException {
        if (!wakesSpuriously(condition)) {
            condition.await();
        }
    }

    @Intercept.Call(value = CONDITION + ".await", by = CODE_UNDER_TEST)
    public static boolean await(Condition condition, long time, TimeUnit unit) throws InterruptedException {
        return (time > 0 && unit != null && wakesSpuriously(condition)) || condition.await(time, unit);
    }

    @Intercept.Call(value = CONDITION + ".awaitNanos", by = CODE_UNDER_TEST)
    public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        return nanos > 0 && wakesSpuriously(condition) ? nanos : condition.awaitNanos(nanos);
    }

    @Intercept.Call(value = CONDITION + ".awaitUntil", by = CODE_UNDER_TEST)
    public static boolean awaitUntil(Condition condition, Date deadline) throws InterruptedException {
        return wakesSpuriously(condition) ? deadline.after(new Date()) : condition.awaitUntil(deadline);
    }

    @Intercept.Call(value = CONDITION + ".awaitUninterruptibly", by = CODE_UNDER_TEST)
    public static void awaitUninterruptibly(Condition condition) {
        if (!wakesSpuriously(condition)) {
            condition.awaitUninterruptibly();
        }
    }

    /** Returns true after a spurious wake-up, for which the lock has been released and taken again. */
    private static boolean wakesSpuriously(Condition condition) {
        if (condition.getClass().getClassLoader() != null || !ThreadWaits.wakesSpuriously()) {
            return false;
        }
        try {
            condition.awaitNanos(0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }
}

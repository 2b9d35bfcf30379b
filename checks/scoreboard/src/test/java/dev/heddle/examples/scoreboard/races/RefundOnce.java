package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A refund is guarded by a read and a write through a VarHandle, instead of one compare-and-set.
 */
class RefundOnce extends RacyTests {
    private static final VarHandle REFUNDED;

    static {
        try {
            REFUNDED = MethodHandles.lookup().findVarHandle(RefundOnce.class, "refunded", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private volatile boolean refunded;

    private boolean claim(boolean fixed) {
        if (fixed) {
            return REFUNDED.compareAndSet(this, false, true);
        } else if ((boolean) REFUNDED.getVolatile(this)) {
            return false;
        }
        // The race window is here.
        REFUNDED.setVolatile(this, true);
        return true;
    }

    @Override
    void check(boolean fixed) throws Exception {
        AtomicInteger payouts = new AtomicInteger();
        Runnable refund = () -> payouts.addAndGet(claim(fixed) ? 1 : 0);
        together(refund, refund);
        assertEquals(1, payouts.get());
    }
}

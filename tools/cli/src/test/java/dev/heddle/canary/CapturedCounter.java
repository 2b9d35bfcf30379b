package dev.heddle.canary;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts in an object that the scenario has created, which outlives every execution, and sends the count. */
public final class CapturedCounter extends Canary {
    public CapturedCounter() {
        super(new AtomicInteger()::incrementAndGet);
    }
}

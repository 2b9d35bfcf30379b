package dev.heddle.invariants;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import java.time.Duration;

/** A liveness property with its own deadline, which may be earlier than the end of the recovery phase. */
record WithDeadline(Invariant property, Duration within) implements Invariant {
    @Override
    public String id() {
        return property.id();
    }

    @Override
    public Monitor newMonitor() {
        return property.newMonitor();
    }

    @Override
    public String needs() {
        return property.needs();
    }
}

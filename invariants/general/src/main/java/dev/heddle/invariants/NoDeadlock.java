package dev.heddle.invariants;

import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;

/** No deadlock: no threads wait for each other, and no pool's threads all wait for work that needs one of them. */
final class NoDeadlock implements Invariant {
    private static final String ID = "no-deadlock";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public EventMonitor newMonitor() {
        return (cluster, acted) -> {
            Deadlock found = cluster.deadlock();
            return found == null ? null : new Violation(ID, found.nodes(), found.kind(), found.description().words());
        };
    }
}

package dev.heddle.harness.toy;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import java.util.function.Predicate;

/**
 * A liveness property that must hold after a recovery phase.
 *
 * @param holds tests whether the property holds
 */
public record ToyLiveness(Predicate<Cluster> holds) implements Invariant {
    /** Returns the property that some node is leader. */
    public static ToyLiveness leader() {
        return new ToyLiveness(cluster -> {
            for (int node = 0; node < cluster.size(); node++) {
                if (cluster.view(node) instanceof ToyNode toy && toy.leads()) {
                    return true;
                }
            }
            return false;
        });
    }

    @Override
    public String id() {
        return "owed";
    }

    @Override
    public Monitor newMonitor() {
        return new Monitor() {
            @Override
            public Violation afterStep(Cluster cluster, int acted) {
                return null;
            }

            @Override
            public boolean awaits(Cluster cluster) {
                return !holds.test(cluster);
            }

            @Override
            public Violation atEnd(Cluster cluster, boolean afterRecovery) {
                return afterRecovery && awaits(cluster) ? Violation.of(id(), List.of(), "it never came") : null;
            }
        };
    }
}

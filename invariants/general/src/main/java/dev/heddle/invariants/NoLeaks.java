package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.Census;
import java.util.List;

/** No leaks: when the recovery phase is over, no node has more than the allowed number of resources from one origin. */
record NoLeaks(int allowed) implements RecoveryPhaseMonitor {

    static final String ID = Census.INVARIANT;

    /** Waits for the whole recovery phase, because the handler of a pending timeout may still leak something. */
    @Override
    public boolean awaits(Cluster cluster) {
        return true;
    }

    /** Returns true, because a leak stays until it is counted. */
    @Override
    public boolean isSettled(Cluster cluster) {
        return true;
    }

    @Override
    public Violation unmet(Cluster cluster) {
        return cluster.leftovers().stream().filter(left -> left.count() > allowed).findFirst()
                .map(left -> new Violation(ID, List.of(left.node()),
                        String.join("@", left.what().values()).replace(' ', '-'),
                        left.count() + " " + left.what() + " remain; the limit is " + allowed))
                .orElse(null);
    }
}

package dev.heddle.akka.cluster;

import dev.heddle.harness.invariant.Invariant;
import java.util.List;

/**
 * The former place of the ready-made properties of a cluster.
 *
 * @deprecated use {@code dev.heddle.api.ClusterInvariants}, which has the same methods
 */
@Deprecated
public final class ClusterInvariants {
    private ClusterInvariants() {}

    /** Returns {@code one-singleton} and {@code one-entity}, which forbid two instances at a time. */
    public static List<Invariant> oneAtATime() {
        return OneAtATime.ALL;
    }

    /** Returns {@code majority-survives}, which the resolver strategy {@code keep-majority} promises. */
    public static Invariant majoritySurvives() {
        return new MajoritySurvives("majority-survives");
    }

    /** Returns {@code reunited}: every node is up again after all faults have ended. */
    public static Invariant reunited() {
        return Reunited.invariant();
    }
}

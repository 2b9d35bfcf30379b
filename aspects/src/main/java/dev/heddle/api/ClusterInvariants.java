package dev.heddle.api;

import dev.heddle.akka.cluster.MajoritySurvives;
import dev.heddle.akka.cluster.OneAtATime;
import dev.heddle.akka.cluster.Reunited;
import dev.heddle.harness.invariant.Invariant;
import java.util.List;

/** Ready-made properties of a cluster, to pass to {@link Scenario#check}. */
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

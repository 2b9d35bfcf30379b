package dev.heddle.api.internal;

import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.jvm.race.LockedStateException;
import java.util.function.Predicate;

/** The condition of {@link Scenario#readyWhen} in one execution. It is false while a node that it reads is down. */
final class ReadyCondition implements Predicate<Cluster> {
    private final Definition scenario;

    ReadyCondition(Definition scenario) {
        this.scenario = scenario;
    }

    @Override
    public boolean test(Cluster cluster) {
        try {
            return scenario.ready.test(new ReadStates(cluster, scenario));
        } catch (ReadStates.NodeDownException | LockedStateException unread) {
            return false;
        }
    }
}

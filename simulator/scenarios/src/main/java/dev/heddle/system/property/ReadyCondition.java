package dev.heddle.system.property;

import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.jvm.race.LockedStateException;
import dev.heddle.system.definition.Definition;
import java.util.function.Predicate;

/** The {@link Scenario#readyWhen} condition for one execution. It is false while a node that it reads is down. */
public record ReadyCondition(Definition scenario) implements Predicate<Cluster> {
    @Override
    public boolean test(Cluster cluster) {
        try {
            return scenario.spec.ready.test(new ReadStates(cluster, scenario));
        } catch (NodeDownException | LockedStateException unread) {
            return false;
        }
    }
}

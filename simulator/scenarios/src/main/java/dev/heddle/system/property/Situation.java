package dev.heddle.system.property;

import dev.heddle.api.Scenario;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.definition.Definition;
import java.util.function.Predicate;

/**
 * A condition declared with {@link Scenario#sometimes}. It is evaluated at the same times as a {@code never} property.
 */
record Situation(String id, Definition scenario, Predicate<States> condition) implements Invariant {

    @Override
    public boolean isSituation() {
        return true;
    }

    @Override
    public Monitor newMonitor() {
        Monitor opposite = new StateProperty(id, scenario, condition::negate).newMonitor();
        return new Monitor() {
            private boolean occurred;

            @Override
            public Violation afterStep(Cluster cluster, int acted) {
                if (!occurred) {
                    occurred = opposite.afterStep(cluster, acted) != null;
                }
                return null;
            }

            @Override
            public boolean judged() {
                return occurred;
            }
        };
    }
}

package dev.heddle.system.property;

import dev.heddle.api.Scenario;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.jvm.race.LockedStateException;
import dev.heddle.system.definition.Definition;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A {@link Scenario#always} property, checked after each step.
 *
 * @param property returns a new function for each execution
 */
public record StateProperty(String id, Definition scenario, Supplier<Predicate<States>> property) implements Invariant {
    @Override
    public Monitor newMonitor() {
        return new PropertyMonitor();
    }

    @Override
    public boolean appliesToEachExecution() {
        return true;
    }

    @Override
    public String needs() {
        return "a state in which all the nodes it reads are up";
    }

    private final class PropertyMonitor implements Monitor {
        private final Predicate<States> holds = property.get();
        private final Subjects subjects = new Subjects(id);
        private boolean judged;
        private long steps;

        /**
         * The number of consecutive steps, up to the latest, that could not be checked because an actor was in a
         * handler or a table was unreadable.
         */
        private long blockedSteps;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            if (acted < 0) {
                return null;
            }
            ReadStates states = states(cluster);
            steps++;
            try {
                boolean healthy = states.satisfies(holds);
                blockedSteps = 0;
                judged |= states.tested;
                subjects.detectGuard(() -> states(cluster).satisfies(property.get()));
                return healthy ? null : states.violation(id);
            } catch (NodeDownException | LockedStateException unread) {
                noteUnreadState(unread, states.metHandler, cluster);
                return null;
            }
        }

        private void noteUnreadState(RuntimeException reason, boolean metHandler, Cluster cluster) {
            boolean lacksData = reason instanceof NodeDownException down && down.isOfData();
            if (metHandler || lacksData) {
                blockedSteps++;
            } else {
                // A node that is down is expected, and no sign that the property cannot be checked.
                blockedSteps = 0;
            }
            if (lacksData && blockedSteps == 1) {
                cluster.remark(new Remark(Remark.Topic.OBSTACLE, id,
                        reason.getMessage() + "; fix the query or the application"));
            }
        }

        private ReadStates states(Cluster cluster) {
            return new ReadStates(cluster, scenario).noting(subjects).onlyBetweenHandlers();
        }

        @Override
        public boolean gaveUp() {
            assert blockedSteps <= steps : "more steps were blocked than were taken";
            return 2 * blockedSteps > steps;
        }

        @Override
        public boolean judged() {
            return judged && subjects.wereFound();
        }

        @Override
        public Map<ReadValue, String> readings(Cluster cluster) {
            ReadStates states = new ReadStates(cluster, scenario);
            boolean isViolated = states.violates(holds);
            return isViolated ? states.allReadings() : states.readings();
        }
    }
}

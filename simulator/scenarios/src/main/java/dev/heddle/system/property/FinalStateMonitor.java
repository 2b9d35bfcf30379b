package dev.heddle.system.property;

import dev.heddle.api.Scenario;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.invariants.RecoveryPhaseMonitor;
import dev.heddle.jvm.race.LockedStateException;
import dev.heddle.system.definition.Definition;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Checks a {@link Scenario#eventually} property. Reading a node whose actor has stopped violates the property. */
public final class FinalStateMonitor implements RecoveryPhaseMonitor {
    private final String id;
    private final Definition scenario;
    private final Supplier<Predicate<States>> newProperty;
    private final Predicate<States> property;
    private final boolean hasMonitorState;
    private final Subjects subjects;
    private boolean tested;

    /**
     * @param newProperty returns the property with fresh monitor state
     * @param hasMonitorState true to evaluate the property after each step, too, so that it sees the earlier states
     */
    public FinalStateMonitor(String id, Definition scenario, Supplier<Predicate<States>> newProperty,
            boolean hasMonitorState) {
        this.id = id;
        this.scenario = scenario;
        this.newProperty = newProperty;
        property = newProperty.get();
        this.hasMonitorState = hasMonitorState;
        subjects = new Subjects(id);
    }

    @Override
    public Violation afterStep(Cluster cluster, int acted) {
        if (hasMonitorState && acted >= 0) {
            holds(cluster);
        }
        return null;
    }

    @Override
    public boolean awaits(Cluster cluster) {
        return isRequiredOf(cluster) && !holds(cluster);
    }

    @Override
    public boolean isSettled(Cluster cluster) {
        if (hasMonitorState) {
            // A replay lacks this evaluation, so the property must not see it.
            return false;
        }
        try {
            return property.test(new ReadStates(cluster, scenario));
        } catch (RuntimeException | AssertionError tooEarly) {
            // The property may assume a recovery phase. The one that now follows reports any real problem.
            return false;
        }
    }

    /** Evaluates the property without building the violation message, which is slow. */
    private boolean holds(Cluster cluster) {
        try {
            return property.test(states(cluster));
        } catch (NodeDownException | LockedStateException unread) {
            return false;
        }
    }

    @Override
    public Violation unmet(Cluster cluster) {
        ReadStates states = states(cluster);
        try {
            boolean holds = states.satisfies(property);
            tested |= states.tested;
            subjects.detectGuard(() -> states(cluster).satisfies(newProperty.get()));
            return holds ? null : states.violation(id);
        } catch (NodeDownException down) {
            tested = true;
            return down.violation(id);
        }
    }

    @Override
    public Map<ReadValue, String> readings(Cluster cluster) {
        ReadStates states = states(cluster);
        states.violates(property);
        return states.readings();
    }

    @Override
    public boolean mustLast(Cluster cluster) {
        return true;
    }

    @Override
    public Map<ReadValue, String> allReadings(Cluster cluster) {
        ReadStates states = states(cluster);
        states.violates(property);
        return states.allReadings();
    }

    @Override
    public boolean judged() {
        return tested && subjects.wereFound();
    }

    private ReadStates states(Cluster cluster) {
        return new ReadStates(cluster, scenario).noting(subjects);
    }
}

package dev.heddle.api.internal;

import dev.heddle.api.Property;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.invariants.GeneralInvariants;
import java.time.Duration;

/** A property as the invariant that it becomes in a scenario. */
@FunctionalInterface
public interface DefinedProperty extends Property {

    Invariant in(Definition scenario);

    static Property of(Invariant invariant) {
        return (DefinedProperty) scenario -> invariant;
    }

    /** Returns a property with a deadline, for which executions get a fair end. */
    static Property within(Duration deadline, DefinedProperty property) {
        Definition.checkFairEnd("within", deadline);
        return (DefinedProperty) scenario -> GeneralInvariants.within(deadline, property.in(scenario));
    }
}

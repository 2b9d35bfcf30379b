package dev.heddle.system.property;

import dev.heddle.api.Property;
import dev.heddle.api.PropertySpec;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.system.definition.Definition;
import java.time.Duration;

/** A property as the invariant that it becomes in a scenario. */
@FunctionalInterface
public interface DefinedProperty extends Property {

    Invariant in(Definition scenario);

    static Property of(Invariant invariant) {
        return (DefinedProperty) scenario -> invariant;
    }

    /** Returns a property with a deadline, for which executions get a recovery phase. */
    static Property within(Duration deadline, DefinedProperty property) {
        return new PropertySpec.Within(deadline, property);
    }
}

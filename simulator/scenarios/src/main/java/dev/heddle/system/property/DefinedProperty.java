package dev.heddle.system.property;

import dev.heddle.api.Property;
import dev.heddle.api.PropertySpec;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.system.definition.Definition;
import java.time.Duration;

/** A property, represented by the invariant that it creates for a scenario. */
@FunctionalInterface
public interface DefinedProperty extends Property {

    Invariant in(Definition scenario);

    static Property of(Invariant invariant) {
        return (DefinedProperty) scenario -> invariant;
    }

    /** Returns a property with a deadline, which adds a recovery phase to executions. */
    static Property within(Duration deadline, DefinedProperty property) {
        return new PropertySpec.Within(deadline, property);
    }
}

package dev.heddle.system;

import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.system.property.DefinedProperty;
import java.util.List;

/** The bridge from the engine's {@link Invariant}s, which are not a stable API, to the API's properties. */
public final class Invariants {

    private Invariants() {}

    /** Returns invariants as arguments for {@link Scenario#check}. */
    public static Property[] properties(Invariant... invariants) {
        return properties(List.of(invariants));
    }

    /** Returns invariants as arguments for {@link Scenario#check}. */
    public static Property[] properties(List<Invariant> invariants) {
        return invariants.stream().map(DefinedProperty::of).toArray(Property[]::new);
    }
}

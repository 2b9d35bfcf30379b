package dev.heddle.api.kafka;

import dev.heddle.api.Property;
import dev.heddle.api.States;
import dev.heddle.api.internal.DefinedProperty;
import dev.heddle.api.internal.FinalStateMonitor;
import dev.heddle.api.internal.ReadStates;
import dev.heddle.api.internal.StateProperty;
import dev.heddle.invariants.GeneralInvariants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Turns a search for a wrong record into a property. A property that has seen no record counts as not checked. */
final class RecordCheck {
    private RecordCheck() {}

    /** @param wrong returns the text of the violation, if the property does not hold yet */
    static Property eventually(
            String id, Duration within, Predicate<States> hasRecords, Function<States, Optional<String>> wrong) {
        return DefinedProperty.within(within, scenario -> GeneralInvariants.eventually(id,
                () -> new FinalStateMonitor(id, scenario,
                        states -> ((ReadStates) states).verdict(hasRecords.test(states), wrong.apply(states)), false)));
    }

    /** @param wrong returns the text of a violation; it is called only if the processed values have changed */
    static Property always(String id, Function<States, ? extends Collection<?>> processed,
            Predicate<List<?>> hasRecords, Function<List<?>, Optional<String>> wrong) {
        return (DefinedProperty) scenario -> new StateProperty(id, scenario, () -> new Predicate<>() {
            private List<?> checked = List.of();

            @Override
            public boolean test(States states) {
                List<?> done = new ArrayList<>(processed.apply(states));
                boolean changed = !done.equals(checked);
                checked = done;
                return ((ReadStates) states)
                        .verdict(changed && hasRecords.test(done), changed ? wrong.apply(done) : Optional.empty());
            }
        });
    }
}

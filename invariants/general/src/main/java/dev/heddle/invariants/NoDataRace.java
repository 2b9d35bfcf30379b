package dev.heddle.invariants;

import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/** No data race: no two threads are in an object that is not thread-safe, or in the state of an actor. */
final class NoDataRace implements Invariant {
    @Override
    public String id() {
        return DataRace.INVARIANT;
    }

    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public EventMonitor newMonitor() {
        return (cluster, acted) -> {
            DataRace race = cluster.race();
            return race == null ? null : new Violation(id(), List.of(race.node()), race.places(),
                    new Violation.Description(race.description(), String.join("\n", race.details()), Evidence.NONE));
        };
    }
}

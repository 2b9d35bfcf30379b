package dev.heddle.minimizer.pass;

import dev.heddle.harness.fault.PartitionFault.HealAll;
import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.List;

/** A pass that replaces a recovery phase with its events, so that other passes can remove them. */
final class NoRecoveryPhase extends ListPass {
    NoRecoveryPhase() {
        super("no recovery phase");
    }

    @Override
    List<Candidate> candidates(Execution current) {
        int index = current.events().size() - 1;
        if (index < 0 || !current.events().get(index).last()) {
            return List.of();
        }
        List<Event> without = new ArrayList<>(current.events().subList(0, index));
        List<Event> healed = new ArrayList<>(without);
        healed.add(new HealAll());
        without.addAll(current.recoveryPhaseEvents());
        healed.addAll(current.recoveryPhaseEvents());
        return List.of(
                Candidate.of(current, without, Matching.EQUAL), Candidate.of(current, healed, Matching.EQUAL));
    }
}

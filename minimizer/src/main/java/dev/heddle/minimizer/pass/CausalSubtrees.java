package dev.heddle.minimizer.pass;

import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.BitSet;
import java.util.List;

/**
 * Removes an event together with all events that it caused, such as a whole election. Messages of later elections then
 * have lower terms, so other messages of the same kind may replace them.
 */
final class CausalSubtrees extends SweepPass {
    CausalSubtrees() {
        super("causal subtrees");
    }

    @Override
    List<Candidate> candidates(Execution current, int index) {
        BitSet group = Removal.indices(index);
        for (int i = index + 1; i < current.steps().size(); i++) {
            int cause = current.steps().get(i).cause();
            group.set(i, cause >= 0 && group.get(cause));
        }
        return group.cardinality() == 1
                ? List.of()
                : Removal.of(current, group, Matching.FIRST_OF_KIND, Matching.LAST_OF_KIND);
    }
}

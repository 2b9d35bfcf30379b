package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Removes events outside the causal past of the violation: of the last step, and optionally of the nodes involved.
 * Tries both keeping and removing commands and faults that ran on no node.
 */
final class CausalCut extends ListPass {
    CausalCut() {
        super("causal cut");
    }

    @Override
    List<Candidate> candidates(Execution current) {
        int size = current.events().size();
        if (size == 0) {
            return List.of();
        }
        Causality causality = new Causality(current);
        BitSet last = new BitSet();
        last.set(size - 1);
        BitSet named = (BitSet) last.clone();
        for (String node : current.violation().nodes()) {
            if (causality.last(node) >= 0) {
                named.set(causality.last(node));
            }
        }
        List<Candidate> cuts = new ArrayList<>();
        for (BitSet kept : List.of(causality.past(last), causality.past(named))) {
            for (boolean faults : new boolean[] {false, true}) {
                BitSet removed = new BitSet();
                for (int i = 0; i < size; i++) {
                    Event event = current.events().get(i);
                    boolean stays = kept.get(i)
                            || EventShape.boot(event)
                            || faults && current.steps().get(i).node() == null && EventShape.external(event);
                    removed.set(i, !stays);
                }
                if (!removed.isEmpty()) {
                    cuts.add(Candidate.of(current, EventShape.without(current.events(), removed), Matching.EQUAL));
                }
            }
        }
        return cuts;
    }
}

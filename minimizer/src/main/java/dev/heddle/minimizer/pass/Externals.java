package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Removes half of the commands and faults, then quarters, and so on. A fault is removed together with the event that
 * ends it.
 */
final class Externals extends ListPass {
    Externals() {
        super("commands, faults");
    }

    @Override
    List<Candidate> candidates(Execution current) {
        List<BitSet> atoms = atoms(current.events());
        List<Candidate> candidates = new ArrayList<>();
        for (int size = atoms.size(); size >= 1; size /= 2) {
            for (int start = 0; start < atoms.size(); start += size) {
                BitSet removed = new BitSet();
                atoms.subList(start, Math.min(atoms.size(), start + size)).forEach(removed::or);
                candidates.addAll(Removal.of(current, removed, Matching.EQUAL, Matching.FIRST_OF_KIND));
            }
        }
        return candidates;
    }

    /** Returns the groups of events that are removed together. */
    private static List<BitSet> atoms(List<Event> events) {
        List<BitSet> atoms = new ArrayList<>();
        BitSet taken = new BitSet();
        for (int i = 0; i < events.size(); i++) {
            Event event = events.get(i);
            if (taken.get(i) || !EventShape.external(event)) {
                continue;
            }
            BitSet atom = Removal.indices(i);
            int from = i + 1;
            IntStream.range(from, events.size())
                    .filter(later -> !taken.get(later) && events.get(later).ends(event))
                    .findFirst()
                    .ifPresent(atom::set);
            taken.or(atom);
            atoms.add(atom);
        }
        return atoms;
    }
}

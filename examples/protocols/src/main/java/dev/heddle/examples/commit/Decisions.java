package dev.heddle.examples.commit;

import dev.heddle.examples.commit.Journal.Decided;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The outcomes known to a node, in memory and in its journal. */
final class Decisions {
    private final Journal journal;
    private final SortedMap<String, CommitOutcome> known = new TreeMap<>();

    Decisions(Journal journal) {
        this.journal = journal;
        for (Journal.Entry entry : journal.entries()) {
            if (entry instanceof Decided decided) {
                known.put(decided.transaction(), decided.outcome());
            }
        }
    }

    /** Returns the outcome of a transaction, or null if unknown. */
    CommitOutcome of(String transaction) {
        return known.get(transaction);
    }

    void decide(String transaction, CommitOutcome outcome) {
        journal.force(new Decided(transaction, outcome));
        known.put(transaction, outcome);
    }

    /** Returns a live view of all outcomes, by transaction. */
    SortedMap<String, CommitOutcome> all() {
        return Collections.unmodifiableSortedMap(known);
    }
}

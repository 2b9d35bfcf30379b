package dev.heddle.minimizer.pass;

import dev.heddle.harness.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Proposals;
import java.util.BitSet;
import java.util.List;

/** A pass that removes runs of adjacent events, from half of all events down to two: delta debugging (Zeller 2002). */
final class Chunks implements Pass {
    private final String name;
    private final int minEvents;
    private final Matching[] matchings;

    private Chunks(String name, int minEvents, Matching... matchings) {
        this.name = name;
        this.minEvents = minEvents;
        this.matchings = matchings;
    }

    /** Returns the pass that removes events. */
    static Chunks removed() {
        return new Chunks("delta debugging", 0, Matching.EQUAL, Matching.FIRST_OF_KIND);
    }

    /**
     * Returns the pass that postpones deliveries until others need them. On a network that preserves message order,
     * an undelivered message blocks all later ones, so most of a long execution can be removed only this way.
     *
     * @param minEvents the minimum number of events for this pass to run
     */
    static Chunks postponed(int minEvents) {
        return new Chunks("postponing", minEvents, Matching.IN_TURN);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Proposals propose(Execution current, Rng order) {
        return new Proposals() {
            private Execution now = current;
            private int size = Math.max(2, current.events().size() / 2);
            private Sweep sweep = sweep();

            @Override
            public Candidate next() {
                Candidate candidate = sweep.next();
                while (candidate == null && size > 2) {
                    size = Math.max(2, size / 2);
                    sweep = sweep();
                    candidate = sweep.next();
                }
                return candidate;
            }

            @Override
            public void accepted(Execution smaller) {
                now = smaller;
                sweep.accepted(smaller);
            }

            private Sweep sweep() {
                int chunk = size;
                return new Sweep(now, order, e -> pieces(e, chunk), (e, index) -> {
                    BitSet removed = new BitSet();
                    removed.set(index * chunk, Math.min(e.events().size(), (index + 1) * chunk));
                    // Keep the schedule's final event: without it, an execution rarely reaches the violation.
                    if (e.events().get(e.events().size() - 1).last()) {
                        removed.clear(e.events().size() - 1);
                    }
                    return removed.isEmpty() ? List.of() : Removal.of(e, removed, matchings);
                });
            }
        };
    }

    private int pieces(Execution execution, int chunk) {
        int events = execution.events().size();
        return events < minEvents ? 0 : (events + chunk - 1) / chunk;
    }
}

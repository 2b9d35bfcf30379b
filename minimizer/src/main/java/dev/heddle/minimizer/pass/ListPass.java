package dev.heddle.minimizer.pass;

import dev.heddle.harness.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Proposals;
import java.util.Iterator;
import java.util.List;

/** A pass with a short list of candidates, which is recomputed after each success. */
abstract class ListPass implements Pass {
    private final String name;

    ListPass(String name) {
        this.name = name;
    }

    abstract List<Candidate> candidates(Execution current);

    @Override
    public String name() {
        return name;
    }

    @Override
    public Proposals propose(Execution current, Rng order) {
        return new Proposals() {
            private Iterator<Candidate> remaining = candidates(current).iterator();

            @Override
            public Candidate next() {
                return remaining.hasNext() ? remaining.next() : null;
            }

            @Override
            public void accepted(Execution smaller) {
                remaining = candidates(smaller).iterator();
            }
        };
    }
}

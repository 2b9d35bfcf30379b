package dev.heddle.minimizer.pass;

import dev.heddle.harness.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Proposals;
import java.util.List;

/** A pass with candidates for each event, which it visits in a {@link Sweep}. */
abstract class SweepPass implements Pass {
    private final String name;

    SweepPass(String name) {
        this.name = name;
    }

    abstract List<Candidate> candidates(Execution current, int index);

    @Override
    public String name() {
        return name;
    }

    @Override
    public Proposals propose(Execution current, Rng order) {
        return new Sweep(current, order, e -> e.events().size(), this::candidates);
    }
}

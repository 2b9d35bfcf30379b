package dev.heddle.minimizer.pass;

import dev.heddle.harness.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Mutation;
import java.util.List;

/** A random choice among mutations, with a default that takes the remaining probability. */
final class MixedMutation implements Mutation {
    private final Mutation usual;
    private final List<Kind> others;

    /** @param share the probability of the mutation */
    record Kind(double share, Mutation mutation) {}

    MixedMutation(Mutation usual, Kind... others) {
        this.usual = usual;
        this.others = List.of(others);
    }

    @Override
    public Candidate mutate(Execution current, Rng rng) {
        double drawn = rng.nextDouble();
        for (Kind kind : others) {
            drawn -= kind.share();
            if (drawn < 0) {
                return kind.mutation().mutate(current, rng);
            }
        }
        return usual.mutate(current, rng);
    }
}

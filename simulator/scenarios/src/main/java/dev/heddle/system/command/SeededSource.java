package dev.heddle.system.command;

import dev.heddle.api.RandomSource;
import dev.heddle.harness.support.random.Rng;

/**
 * The random source for generating one command.
 *
 * @param count the number of commands already sent in this execution
 */
public record SeededSource(Rng rng, int count) implements RandomSource {

    @Override
    public int between(int low, int high) {
        if (high < low) {
            throw new IllegalArgumentException(
                    "between(" + low + ", " + high + "): the lower bound exceeds the upper bound");
        }
        return rng.nextBetween(low, high);
    }

    @Override
    public boolean chance(double probability) {
        return rng.chance(probability);
    }

    @Override
    public int number() {
        return count + 1;
    }
}

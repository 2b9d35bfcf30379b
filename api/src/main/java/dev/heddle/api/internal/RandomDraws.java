package dev.heddle.api.internal;

import dev.heddle.api.Draws;
import dev.heddle.harness.random.Rng;

/**
 * The draws for one command.
 *
 * @param count the number of commands already sent in this execution
 */
public record RandomDraws(Rng rng, int count) implements Draws {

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

package dev.heddle.harness.search.sweep;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.List;

/**
 * One of the random sequences of requests that surveys send, and that their trials repeat.
 *
 * @param focus the kinds of command that every second request has, in turn; empty if all are drawn as usual
 */
record RequestSequence(int number, List<String> focus) {
    static final RequestSequence FIRST = new RequestSequence(0, List.of());

    /** Returns the random numbers for the request at a 0-based position. */
    Rng rng(long searchSeed, int position, int attempt) {
        return Rng.ofExecution(Mix64.mix(searchSeed + number) + attempt, position);
    }
}

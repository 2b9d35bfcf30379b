package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.support.random.Rng;
import java.util.List;

/**
 * The extent to which a {@link Follower} may depart from its events.
 *
 * @param rules the rules for matching a message, in the order in which they are tried
 * @param patience the most steps that are added before an event, and after the last. In simulated time, an event waits
 *     unless this is 0
 * @param earlyStepProbability the probability of letting the system run although the next event is possible: for a
 *     queued step or, in simulated time, until a preemption begins
 * @param passOverProbability the probability of passing over the most likely step to add
 */
record FollowerStyle(List<Match> rules, int patience, double earlyStepProbability, double passOverProbability) {
    private static final int MAX_PATIENCE = 40;
    private static final List<Match> SAME_MESSAGE = List.of(Match.EXACT, Match.SAME_VALUES);
    private static final List<Match> ANY_OCCURRENCE = List.of(Match.EXACT, Match.SAME_VALUES, Match.EARLIEST);
    private static final List<Match> ANY_VALUES =
            List.of(Match.EXACT, Match.SAME_VALUES, Match.EARLIEST, Match.SAME_KIND);

    /** The style that adds the steps that an event needs, and leaves nothing to chance. */
    static final FollowerStyle PATIENT = new FollowerStyle(ANY_OCCURRENCE, MAX_PATIENCE, 0, 0);
    /** The styles of the first variants. The first of them skips what is not possible, as a lenient replay does. */
    private static final List<FollowerStyle> FIRST = List.of(new FollowerStyle(ANY_OCCURRENCE, 0, 0, 0),
            PATIENT,
            new FollowerStyle(ANY_OCCURRENCE, MAX_PATIENCE, 1, 0),
            new FollowerStyle(ANY_VALUES, MAX_PATIENCE, 0, 0), new FollowerStyle(ANY_VALUES, MAX_PATIENCE, 1, 0));

    /** Returns the style that adds no step, and takes no message with other values. */
    static FollowerStyle eventForEvent(boolean isTimed) {
        return new FollowerStyle(SAME_MESSAGE, isTimed ? 1 : 0, 0, 0);
    }

    /** Returns the style for the variant with a 0-based number. */
    static FollowerStyle ofVariant(int number, Rng rng) {
        if (number < FIRST.size()) {
            return FIRST.get(number);
        }
        return new FollowerStyle(rng.chance(0.5) ? ANY_OCCURRENCE : ANY_VALUES,
                (int) rng.nextLogUniform(1, MAX_PATIENCE), rng.pick(List.of(0.0, 0.5, 1.0)), rng.nextDouble() / 2);
    }
}

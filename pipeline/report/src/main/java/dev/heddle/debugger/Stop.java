package dev.heddle.debugger;

import java.util.function.BiPredicate;

/**
 * A stop condition for {@code break}, {@code until} and {@code back}.
 *
 * @param text the condition as a user writes it
 * @param condition tests a step, given the timeline and the step's number
 */
public record Stop(String text, BiPredicate<Timeline, Integer> condition) {
    boolean matches(Timeline timeline, int step) {
        return condition.test(timeline, step);
    }
}

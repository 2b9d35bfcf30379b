package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.At;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.EventShape;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A measure of how much a find in simulated time depends on chance, taken by running variants of its schedule.
 *
 * @param reruns the number of executions behind each count
 * @param moments the reruns that differ from the find only in the latencies after a step, in the order of the steps
 * @param windows one sentence for each of the last gaps between two interventions, with the number of failures for each
 *     length of the gap
 */
public record Odds(int reruns, List<Moment> moments, List<String> windows) {
    private static final int MAX_GAPS = 3;
    private static final double[] GAP_FACTORS = {0.1, 0.25, 0.5, 1, 2, 4, 10};
    private static final long GAP_UNIT_NANOS = 1_000_000;

    /** @param step the last step that the reruns share with the find, from 1 */
    public record Moment(int step, int failures) {}

    /**
     * Runs the variants. This takes {@code reruns} executions for each step, and seven times as many for each gap.
     *
     * @param replayer checks the invariant that the schedule violates
     * @param steps the steps after which latencies are drawn again, from 1
     */
    public static Odds of(Replayer replayer, Schedule schedule, Violation violation, List<Integer> steps, int reruns) {
        Variants variants = new Variants(replayer, schedule, violation, reruns);
        int last = schedule.events().size() - 2;
        return new Odds(reruns, steps.stream().map(step -> new Moment(step, variants.failuresAfter(step))).toList(),
                IntStream.rangeClosed(Math.max(1, last - MAX_GAPS + 1), last).mapToObj(variants::window)
                        .filter(Objects::nonNull).toList());
    }

    /** Returns a sentence about the first step after which all reruns fail, followed by the windows. */
    public List<String> lines() {
        int certain = moments.size();
        while (certain > 0 && moments.get(certain - 1).failures == reruns) {
            certain--;
        }
        return Stream.concat(Stream.of(certain == moments.size()
                ? "With other latencies, the failure is not certain before the last step."
                : "With other latencies after step " + moments.get(certain).step + ", all " + reruns
                        + " reruns fail."),
                windows.stream()).toList();
    }

    private record Variants(Replayer replayer, Schedule schedule, Violation violation, int reruns) {
        int failuresAfter(int step) {
            return (int) IntStream.rangeClosed(1, reruns).filter(seed -> {
                int[] steps = {0};
                return fails(schedule, (action, world) -> {
                    if (++steps[0] == step) {
                        world.time().reseed(Mix64.mix(world.seed(), seed));
                    }
                });
            }).count();
        }

        /**
         * Varies the time between an event and the event before it, and describes how many reruns fail for each length.
         * Returns null if that time is below a millisecond.
         */
        String window(int index) {
            List<Event> events = schedule.events();
            long gap = events.get(index).atNanos() - events.get(index - 1).atNanos();
            if (gap < GAP_UNIT_NANOS) {
                return null;
            }
            String counts = DoubleStream.of(GAP_FACTORS)
                    .mapToLong(factor -> Math.round(gap * factor / GAP_UNIT_NANOS) * GAP_UNIT_NANOS).distinct()
                    .mapToObj(other -> Form.seconds(other) + ": "
                            + failuresWith(EventShape.shifted(events, index, other - gap)))
                    .collect(Collectors.joining(", "));
            return "Failures in " + reruns + " reruns, by the time from '" + At.plain(events.get(index - 1)).line()
                    + "' to '" + At.plain(events.get(index)).line() + "': " + counts + ".";
        }

        private long failuresWith(List<Event> events) {
            Header header = schedule.header();
            return IntStream.range(0, reruns).filter(
                    seed -> fails(new Schedule(header.withSeed(header.seed() + seed), events), StepListener.NONE))
                    .count();
        }

        private boolean fails(Schedule variant, StepListener listener) {
            return replayer.lenient(variant, listener).outcome() instanceof Outcome.Violated end
                    && end.violation().sameShape(violation);
        }
    }
}

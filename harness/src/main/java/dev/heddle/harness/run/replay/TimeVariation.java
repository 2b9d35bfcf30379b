package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.ScaleOut;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The changes to the timestamps of a schedule, which keep the order of its events. Latencies are hashes of the time,
 * so even the smallest change gives another execution.
 */
final class TimeVariation {
    private static final long MICRO = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long SHORTEST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** The range in which delays are uniform, so that they meet each phase of a periodic timer equally often. */
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long LONGEST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The share by which a long gap between two events may change. It keeps each fault about as long as it was. */
    private static final double GAP_SHARE = 0.1;
    private static final double ANY_OWNER_PROBABILITY = 0.7;
    private static final double LONGEST_PROBABILITY = 0.7;

    private TimeVariation() {}

    /** Returns the events with one delay for all. */
    static List<NumberedEvent> delayed(List<NumberedEvent> events, long delayNanos) {
        return events.stream().map(event -> At.plain(event.event()) instanceof ScaleOut.Reserve
                ? event
                : event.with(((At) event.event()).delayed(delayNanos))).toList();
    }

    /** Returns the events with a random delay for all, and sometimes with slightly different gaps. */
    static List<NumberedEvent> random(List<NumberedEvent> events, Rng rng) {
        double delayNanos = rng.chance(0.5)
                ? rng.nextLogUniform(SHORTEST_DELAY_NANOS, LONGEST_DELAY_NANOS)
                : rng.nextDouble() * PERIOD_NANOS;
        double unevenness = rng.chance(0.5) ? rng.nextDouble() : 0;
        List<NumberedEvent> varied = new ArrayList<>();
        long recordedNanos = -1;
        long driftNanos = 0;
        long previousNanos = 0;
        for (NumberedEvent event : delayed(events, rounded(delayNanos))) {
            At at = (At) event.event();
            if (at.event() instanceof Preempt preempt) {
                at = varied(preempt, at.nanos() + driftNanos, previousNanos, rng);
            } else {
                boolean followsEvent = recordedNanos > 0;
                driftNanos += followsEvent ? rounded(unevenness * changeOfGap(at.nanos() - recordedNanos, rng)) : 0;
                recordedNanos = at.nanos();
                at = at.delayed(Math.max(driftNanos, previousNanos - at.nanos()));
            }
            previousNanos = at.nanos();
            varied.add(event.with(at));
        }
        return withCommandsAfterPreemptions(varied, rng);
    }

    /** Lets some preemptions change places with a command, so that this command can wait for them. */
    private static List<NumberedEvent> withCommandsAfterPreemptions(List<NumberedEvent> events, Rng rng) {
        List<NumberedEvent> swapped = new ArrayList<>(events);
        for (int i = 2; i < swapped.size(); i++) {
            if (At.plain(swapped.get(i).event()) instanceof Preempt preempt
                    && At.plain(swapped.get(i - 1).event()) instanceof Command && rng.chance(0.5)) {
                NumberedEvent earlier = swapped.remove(i).with(new At(swapped.get(i - 2).event().atNanos(), preempt));
                swapped.add(i - 1, earlier);
            }
        }
        return swapped;
    }

    private static double changeOfGap(long gapNanos, Rng rng) {
        double most = Math.max(GAP_SHARE * gapNanos, (double) Math.min(gapNanos, SimulatedTime.STALL_NANOS));
        return most * (2 * rng.nextDouble() - 1);
    }

    /** Plans a preemption earlier, as its step may now come sooner, lets it last longer, and lets it hit any thread. */
    private static At varied(Preempt preempt, long nanos, long earliestNanos, Rng rng) {
        long leadNanos = rng.pick(List.of(0L, 2 * SimulatedTime.STALL_NANOS, nanos, nanos));
        // The timing decides which thread of a pool gets a task.
        Preempt owned = rng.chance(ANY_OWNER_PROBABILITY) ? preempt.ofAnyOwner() : preempt;
        Preempt longer = rng.chance(LONGEST_PROBABILITY) ? owned.lasting(SimulatedTime.STALL_NANOS) : owned;
        return new At(Math.max(earliestNanos, nanos - leadNanos), rng.chance(0.5) ? longer.withSteps(0) : longer);
    }

    static long rounded(double nanos) {
        return ((long) (nanos / MICRO)) * MICRO;
    }
}

package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.SimulatedTime;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Intervention;
import dev.heddle.harness.external.Boot;
import dev.heddle.harness.fault.ScaleOut;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;
import java.time.Duration;

/**
 * A strategy that assigns times to interventions, the commands and faults that another strategy chooses. Everything
 * else happens when it is due.
 *
 * <p>The gap between two interventions is a duration or a number of events, drawn log-uniformly. Time alone would
 * rarely hit the microseconds between two messages within a node. Some interventions happen shortly before the next
 * event, such as a request that arrives when a timeout fires.
 */
public final class InSimulatedTime implements Strategy {
    private static final double SHORTEST_NANOS = 1e4;
    /** Each execution draws its maximum gap between interventions from this range. */
    private static final LogUniform LONGEST_NANOS = new LogUniform(1e6, 1e10);
    /** The fraction of executions in which all gaps are measured in events. */
    private static final double BY_EVENTS_ONLY = 0.8;
    /** The range for the maximum number of events between two interventions. */
    private static final LogUniform MOST_EVENTS = new LogUniform(1, 5);
    /** The longest gap, as a multiple of the target's reaction time. */
    private static final double MAX_REACTIONS = 4;
    /** The fraction of interventions that happen shortly before the next event. */
    private static final double BEFORE_EVENT = 0.2;
    private static final LogUniform NANOS_BEFORE_EVENT = new LogUniform(SHORTEST_NANOS, 1e7);

    private final Strategy strategy;
    private final Rng rng;
    /** The distribution of the time between interventions in this execution. */
    private final LogUniform pauses;
    /** The distribution of the number of events between interventions in this execution. */
    private final LogUniform distances;
    /** The fraction of gaps that are measured in events instead of time. */
    private final double byEvents;
    /** The time before which no intervention happens. */
    private long earliestNanos = World.EPOCH_NANOS;
    /** The number of events before the next intervention. */
    private int events;

    /**
     * @param rng not shared with the strategy, whose choices therefore do not depend on the times
     * @param reaction the time that the target takes to react to a fault; the longest time between two faults is drawn
     *     from 0.25 to 4 times this value. Zero selects the default range.
     */
    public InSimulatedTime(Strategy strategy, Rng rng, Duration reaction) {
        this.strategy = strategy;
        this.rng = rng;
        if (reaction.isZero()) {
            pauses = new LogUniform(SHORTEST_NANOS, LONGEST_NANOS.next(rng));
            distances = new LogUniform(1, MOST_EVENTS.next(rng));
            byEvents = rng.chance(BY_EVENTS_ONLY) ? 1 : rng.nextDouble();
        } else {
            pauses = new LogUniform(
                    SHORTEST_NANOS, reaction.toNanos() * rng.nextLogUniform(1 / MAX_REACTIONS, MAX_REACTIONS));
            distances = new LogUniform(1, 1);
            byEvents = 0;
        }
    }

    @Override
    public Action choose(World world) {
        if (strategy.atOnce()) {
            Action action = strategy.choose(world);
            return action == null ? null : new Intervention(world.nowNanos() - World.EPOCH_NANOS, action);
        }
        Action next = world.time().next();
        long due = world.time().nextNanos();
        earliestNanos = strategy.outOfTime(world) ? world.nowNanos() : Math.max(earliestNanos, world.nowNanos());
        if (next != null && (events > 0 || due <= earliestNanos)) {
            events--;
            return next;
        }
        Action action = strategy.choose(world);
        if (action == null || action instanceof Boot) {
            return action;
        } else if (action instanceof ScaleOut.Reserve) {
            return new Intervention(0, action);
        }
        return timed(action, next, due);
    }

    /** Schedules an action before the next event, and draws the gap to the following intervention. */
    private Action timed(Action action, Action next, long dueNanos) {
        double pauseShare = rng.nextDouble();
        boolean beforeEvent = next != null && rng.chance(BEFORE_EVENT);
        double leadShare = beforeEvent ? rng.nextDouble() : 0;
        boolean timePasses = !rng.chance(byEvents);
        events = timePasses ? 0 : (int) distances.next(rng);
        if (action == next && !timePasses) {
            // Skip computing a timestamp in the common case.
            return action;
        }
        long pause = (long) pauses.quantile(pauseShare);
        long from = beforeEvent
                ? Math.max(earliestNanos, dueNanos - (long) NANOS_BEFORE_EVENT.quantile(leadShare))
                : earliestNanos;
        long now = SimulatedTime.roundest(from, Math.min(dueNanos, from + pause));
        earliestNanos = timePasses ? now + pause : now;
        return action == next ? action : new Intervention(now - World.EPOCH_NANOS, action);
    }
}

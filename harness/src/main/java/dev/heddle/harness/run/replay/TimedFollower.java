package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A follower in simulated time. If an event has to wait, all later events keep their distance from it. */
final class TimedFollower extends Follower {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** The time by which the message that a fault names may come earlier than it did. */
    private static final long EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final List<Match> BEFORE_DUE = List.of(Match.EXACT, Match.SAME_VALUES);

    private final Boots boots = new Boots();
    private final List<Match> rules;
    private long delayNanos;
    private long patienceNanos;
    /** The time of the last step for which an event has waited. */
    private long waitedUntilNanos;

    TimedFollower(List<NumberedEvent> events, PreemptionSites.Observer observer, FollowerStyle style) {
        super(events, observer);
        rules = style.rules();
        patienceNanos = style.patience() == 0 ? 0 : PATIENCE_NANOS;
    }

    @Override
    @Nullable
    Action follow(World world) {
        Action action = boots.next(world, remaining().isEmpty() ? null : remaining().getFirst().event());
        while (action == null && !remaining().isEmpty()) {
            At planned = asPlanned(remaining().getFirst().event());
            if (planned.event() instanceof End) {
                return world.model().dueBefore(planned);
            }
            action = approach(planned, world);
        }
        return action;
    }

    @Override
    Event asUnreached(Event event) {
        long firstNanos = asPlanned(remaining().getFirst().event()).nanos();
        return asPlanned(event).delayed(Math.max(0, waitedUntilNanos - firstNanos));
    }

    private At asPlanned(Event event) {
        At at = (At) event;
        return at.delayed(delayNanos + (at.event() instanceof End ? Retiming.OVERTIME_NANOS : 0));
    }

    /** Returns the event's action or a step before it. Returns null if the event is skipped. */
    private @Nullable Action approach(At planned, World world) {
        // A fault that names a call is placed between two executions.
        boolean awaitsMessage = planned.delivery() != null && planned.point().isEmpty();
        long nowNanos = world.nowNanos() - World.EPOCH_NANOS;
        long earliestNanos = Math.max(nowNanos, planned.nanos() - (awaitsMessage ? EARLY_NANOS : 0));
        Action due = world.model().dueBefore(new At(earliestNanos, planned.event()));
        if (due != null) {
            return due;
        }
        boolean isDue = world.model().dueBefore(planned) == null;
        long nanos = isDue ? Math.max(nowNanos, planned.nanos()) : earliestNanos;
        Action action = find(planned.event(), isDue ? rules : BEFORE_DUE, world);
        if (action != null) {
            delayNanos += Math.max(0, nanos - planned.nanos());
            Action intervention = perform(new Intervention(nanos, action), world);
            if (planned.last() && !remaining().isEmpty() && remaining().getFirst().event().ends(planned)) {
                world.operator().continueAfterRecovery();
            }
            return intervention;
        }
        boolean isPlaced = planned.delivery() != null && planned.point().isPresent() && world.phases().isReady();
        boolean mayWait = !planned.event().isRepair() && !isPlaced;
        Action step = world.model().dueBefore(planned.delayed(mayWait ? patienceNanos : 0));
        if (step != null) {
            waitedUntilNanos = world.time().nextNanos() - World.EPOCH_NANOS;
            return step;
        }
        patienceNanos = mayWait ? 0 : patienceNanos;
        delayNanos += nanos - planned.nanos();
        skip(new At(nanos, planned.event(), planned.point()), world);
        return null;
    }
}

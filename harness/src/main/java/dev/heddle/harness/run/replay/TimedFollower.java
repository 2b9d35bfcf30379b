package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A follower in simulated time. If an event has to wait, all later events keep their distance from it. */
final class TimedFollower extends Follower {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** The time by which the message or the preemption that an event waits for may come earlier than it did. */
    private static final long EARLY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The time for which a command waits for the preemption that it should overtake. */
    private static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final List<Match> BEFORE_DUE = List.of(Match.EXACT, Match.SAME_VALUES);

    private final Boots boots = new Boots();
    private final List<Match> rules;
    private final PreemptionSites.Observer observer;
    private final boolean overlapsPreemptions;
    /** The number of the last event if it is a preemption that the next command should overtake, or else 0. */
    private int preemption;
    private long delayNanos;
    private long patienceNanos;
    /** The time of the last step for which an event has waited. */
    private long waitedUntilNanos;

    /** @param overlapsPreemptions true to send the command that follows a preemption just when that begins */
    TimedFollower(List<NumberedEvent> events, PreemptionSites.Observer observer, FollowerStyle style,
            boolean overlapsPreemptions) {
        super(events, observer);
        this.observer = observer;
        this.overlapsPreemptions = overlapsPreemptions;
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
        boolean overlaps = preemption != 0 && planned.event() instanceof Command;
        boolean isPreempted = overlaps && observer.hasHit(preemption);
        if (overlaps && !isPreempted && world.model().dueBefore(planned.delayed(OVERLAP_NANOS)) != null) {
            return waitForNextStep(world);
        }
        // A fault that names a call is placed between two executions.
        boolean awaitsMessage = planned.delivery() != null && planned.point().isEmpty();
        long nowNanos = world.nowNanos() - World.EPOCH_NANOS;
        long earliestNanos = Math.max(nowNanos, planned.nanos() - (awaitsMessage || isPreempted ? EARLY_NANOS : 0));
        Action due = world.model().dueBefore(new At(earliestNanos, planned.event()));
        if (due != null) {
            return due;
        }
        boolean isDue = world.model().dueBefore(planned) == null;
        long nanos = isDue ? Math.max(nowNanos, planned.nanos()) : earliestNanos;
        Action action = find(planned.event(), isDue ? rules : BEFORE_DUE, world);
        if (action != null) {
            delayNanos += Math.max(0, nanos - planned.nanos());
            preemption =
                    overlapsPreemptions && planned.event() instanceof Preempt ? remaining().getFirst().number() : 0;
            Action intervention = perform(new Intervention(nanos, action), world);
            if (planned.last() && !remaining().isEmpty() && remaining().getFirst().event().ends(planned)) {
                world.operator().continueAfterRecovery();
            }
            return intervention;
        }
        boolean isPlaced = planned.delivery() != null && planned.point().isPresent() && world.phases().isReady();
        boolean mayWait = !planned.event().isRepair() && !isPlaced;
        if (world.model().dueBefore(planned.delayed(mayWait ? patienceNanos : 0)) != null) {
            return waitForNextStep(world);
        }
        patienceNanos = mayWait ? 0 : patienceNanos;
        delayNanos += nanos - planned.nanos();
        skip(new At(nanos, planned.event(), planned.point()), world);
        return null;
    }

    private @Nullable Action waitForNextStep(World world) {
        waitedUntilNanos = world.time().nextNanos() - World.EPOCH_NANOS;
        return world.time().next();
    }
}

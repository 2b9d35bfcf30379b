package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.BlockedReason;
import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.fault.ScaleOut;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.world.Effect;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A strategy that follows the events of a schedule. A strict replay stops at the first event that is not possible; a
 * lenient replay skips it.
 *
 * <p>In simulated time, a schedule lists only interventions. The replay starts all nodes, and everything else follows
 * from the seed.
 */
public final class ScheduleReplay implements Strategy {
    private static final int MAX_SHOWN = 1000;

    private final List<Event> events;
    private final int strictCount;
    private final List<Integer> skipped = new ArrayList<>();
    private final Boots boots = new Boots();
    private int next;
    /** The last action, if it is a fault within a delivery. Only the step itself shows whether that fault happens. */
    private @Nullable Action unconfirmed;
    private @Nullable Divergence divergence;

    /** @param strictCount the number of leading events to replay strictly */
    public ScheduleReplay(List<Event> events, int strictCount) {
        this.events = events;
        this.strictCount = strictCount;
    }

    public static ScheduleReplay strict(List<Event> events) {
        return new ScheduleReplay(events, events.size());
    }

    public static ScheduleReplay lenient(List<Event> events) {
        return new ScheduleReplay(events, 0);
    }

    @Override
    public @Nullable Action choose(World world) {
        confirm();
        Action action = world.simulated() ? boots.next(world, upcoming()) : null;
        while (action == null && next < events.size() && divergence == null) {
            Event event = nextEvent(world);
            Action due = world.model().dueBefore(event);
            if (due != null) {
                return due;
            }
            next++;
            if (event instanceof At at && at.event() instanceof End) {
                return null;
            }
            action = find(event, world);
            if (action != null && world.simulated() && isFollowedByNextRound(event)) {
                world.operator().continueAfterRecovery();
            }
        }
        return action;
    }

    private boolean isFollowedByNextRound(Event current) {
        return current.last() && next < events.size() && events.get(next).ends(current);
    }

    /**
     * Returns the next event. A lenient replay postpones the next round if the recovery phase has taken longer than the
     * schedule expects.
     */
    private Event nextEvent(World world) {
        Event event = events.get(next);
        boolean isLenient = next >= strictCount;
        if (isLenient && world.phases().isBetweenRounds() && world.model().isLate(event)) {
            return new At(world.nowNanos() - World.EPOCH_NANOS, At.plain(event));
        }
        return event;
    }

    private @Nullable Event upcoming() {
        return next < events.size() ? events.get(next) : null;
    }

    /** Returns the action for an event. If there is none, records the skip or the divergence and returns null. */
    private @Nullable Action find(Event event, World world) {
        if (world.model().isLate(event)) {
            reject(event, world, () -> "its timestamp is in the past");
            return null;
        }
        if (!world.phases().isReady() && needsReadiness(At.plain(event))) {
            reject(event, world, () -> "the system is not ready yet");
            return null;
        }
        Match match = isCurrentStrict() ? Match.EXACT : Match.EARLIEST;
        Action action = match.find(event, world);
        if (action == null) {
            reject(event, world, () -> BlockedReason.of(event, world));
            return null;
        }
        if (isForbidden(action, world)) {
            reject(event, world, () -> "the scenario has serverFaults(0)");
            return null;
        }
        boolean altersDelivery = event.delivery() != null && !(action instanceof Pending);
        if (isCurrentStrict() && altersDelivery) {
            unconfirmed = action;
        }
        return action;
    }

    /** Returns true if the event that was taken last must be followed exactly. */
    private boolean isCurrentStrict() {
        return next <= strictCount;
    }

    /** Records that the event that was taken last is not possible. Only a divergence needs the reason. */
    private void reject(Event event, World world, Supplier<String> reason) {
        if (!isCurrentStrict()) {
            skipped.add(next);
            return;
        }
        assert divergence == null : "a replay goes on after it has diverged";
        divergence = new Divergence(next, event.line(), reason.get(), world.simulated() ? List.of() : pending(world));
    }

    /**
     * Returns true for commands, faults and the recovery phase, which a search begins only once the system is ready.
     */
    public static boolean needsReadiness(Event event) {
        return event instanceof Event.External
                && !(event instanceof Boot || event instanceof ScaleOut.Reserve || event instanceof Preempt);
    }

    /** Records a divergence if the last action's fault did not happen. */
    private void confirm() {
        if (unconfirmed != null && !unconfirmed.toEvent().equals(At.withoutCall(events.get(next - 1)))) {
            divergence = new Divergence(next, events.get(next - 1).line(), "the step ended before the fault",
                    unconfirmed instanceof Intervention ? List.of() : List.of(unconfirmed.toEvent().line()));
        }
        unconfirmed = null;
    }

    /** Returns the lines of the events that are possible now. */
    private static List<String> pending(World world) {
        List<Pending> pending = new ArrayList<>();
        IntStream.range(0, world.network().messageCount()).mapToObj(world.network()::message).forEach(pending::add);
        IntStream.range(0, world.timerCount()).mapToObj(world::timer).forEach(pending::add);
        pending.addAll(world.ready());
        return pending.stream().limit(MAX_SHOWN).map(action -> action.toEvent().line()).toList();
    }

    /** Returns the outcome of the replay: its divergence if there is one, otherwise the outcome of the execution. */
    public Outcome finish(Outcome execution, Preemptions preemptions) {
        if (!(execution instanceof Outcome.Unsupported)) {
            confirm();
        }
        Preempt missed = preemptions.unreached();
        if (divergence == null && missed != null && execution instanceof Outcome.Passed) {
            int location = events.stream().map(At::plain).toList().indexOf(missed) + 1;
            if (location <= strictCount) {
                divergence = new Divergence(location, events.get(location - 1).line(),
                        missed.owner() + " did not reach that line", List.of());
            }
        }
        return divergence == null ? execution : new Outcome.Diverged(divergence);
    }

    /** Returns the event that could not be followed, or null. */
    public @Nullable Divergence divergence() {
        return divergence;
    }

    /** Returns the 1-based positions of the events skipped so far. */
    public List<Integer> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns true if the coordinator ran this replay in full, and all its checks held. */
    public boolean passed(Coordinator coordinator) {
        return coordinator.passed() && !skippedCommandOrFault();
    }

    private boolean skippedCommandOrFault() {
        return skipped.stream().map(number -> At.plain(events.get(number - 1)))
                .anyMatch(event -> event instanceof Event.External && !event.isRepair());
    }

    /** Returns the number of events processed so far, including skipped and impossible ones. */
    public int reached() {
        return next;
    }

    /** Returns true for a server fault in a world in which server faults are disabled. */
    static boolean isForbidden(Action action, World world) {
        Action plain = action instanceof Intervention timed ? timed.action() : action;
        return world.options().serverFaults().share() == 0 && plain instanceof Effect fault && fault.hitsServers(world);
    }
}

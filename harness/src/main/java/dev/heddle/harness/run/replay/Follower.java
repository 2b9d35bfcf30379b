package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.BlockedReason;
import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.HandoverFault;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A strategy that performs a schedule's events in their order on code that has changed. Unlike a
 * {@link ScheduleReplay}, it takes similar messages for the recorded ones, and waits for an event to become possible.
 */
abstract sealed class Follower implements Strategy permits StepFollower, TimedFollower {
    /**
     * The result for an event, or an added step.
     *
     * @param event the event as it has happened, or else as it was planned
     * @param reason the reason why the event was skipped, if that is known
     */
    record Entry(NumberedEvent event, Fate fate, @Nullable String reason) {}

    enum Fate {
        HAPPENED,
        SKIPPED,
        /** The execution ended before this event, or at it. */
        UNREACHED
    }

    private static final int MAX_REPETITIONS = 20;

    private final List<NumberedEvent> events;
    private final PreemptionSites.Observer observer;
    private final List<Entry> entries = new ArrayList<>();
    private int next;
    private int repetitions;
    /** The action of the last step, if it was that of an event. */
    private @Nullable Action last;

    Follower(List<NumberedEvent> events, PreemptionSites.Observer observer) {
        this.events = events;
        this.observer = observer;
    }

    @Override
    public final @Nullable Action choose(World world) {
        boolean isRepeated =
                last != null && repetitions < MAX_REPETITIONS && isToBeRepeated(last, events.get(next - 1).event());
        if (last != null) {
            repetitions = isRepeated ? repetitions + 1 : 0;
        }
        if (isRepeated) {
            next--;
            NumberedEvent attempt = entries.removeLast().event;
            entries.add(new Entry(new NumberedEvent(NumberedEvent.ADDED, attempt.event()), Fate.HAPPENED, null));
        }
        last = null;
        return follow(world);
    }

    /** Returns the next action, or null to end the execution. */
    abstract @Nullable Action follow(World world);

    /** Returns true if the last step has only begun its event, which must be tried again. */
    boolean isToBeRepeated(Action action, Event event) {
        return At.plain(event) instanceof HandoverFault && !(At.plain(action.toEvent()) instanceof HandoverFault);
    }

    /** Returns an event that the execution has not reached, in a form that a replay does not reach either. */
    abstract Event asUnreached(Event event);

    /** Returns true for a preemption that was planned, but has hit no operation. */
    final boolean isIdlePreemption(Entry entry) {
        return entry.fate == Fate.HAPPENED && At.plain(entry.event.event()) instanceof Preempt
                && !observer.hasHit(entry.event.number());
    }

    /** Returns the events that are yet to be performed. */
    final List<NumberedEvent> remaining() {
        return events.subList(next, events.size());
    }

    /** Returns the action for the first of the given rules that finds one, or null. */
    static @Nullable Action find(Event event, List<Match> rules, World world) {
        if (!world.phases().isReady() && ScheduleReplay.needsReadiness(event)) {
            return null;
        }
        return rules.stream().map(rule -> rule.find(event, world)).filter(Objects::nonNull).findFirst()
                .filter(action -> !ScheduleReplay.isForbidden(action, world)).orElse(null);
    }

    /** Records that an action performs the next event, and returns the action. */
    final Action perform(Action action, World world) {
        NumberedEvent event = events.get(next++);
        entries.add(new Entry(event, Fate.HAPPENED, null));
        if (At.plain(event.event()) instanceof Preempt preempt) {
            observer.begin(event.number(), preempt, world);
        }
        last = action;
        return action;
    }

    /** Records a step that no event asks for, and returns it. */
    final Action add(Action step) {
        entries.add(new Entry(new NumberedEvent(NumberedEvent.ADDED, step.toEvent()), Fate.HAPPENED, null));
        return step;
    }

    /** Gives up the next event. */
    final void skip(Event planned, World world) {
        boolean isTooEarly = !world.phases().isReady() && ScheduleReplay.needsReadiness(At.plain(planned));
        String reason = isTooEarly ? "the system never gets ready" : BlockedReason.of(planned, world);
        entries.add(new Entry(events.get(next++).with(planned), Fate.SKIPPED, reason));
    }

    /** Returns the number of the last performed event with a command, or else that of the last performed event. */
    final int numberOf(String command) {
        return events.subList(0, next).reversed().stream()
                .filter(event -> At.plain(event.event()) instanceof Command sent && sent.text().equals(command))
                .findFirst().orElse(events.get(Math.max(0, next - 1))).number();
    }

    /**
     * Returns the fate of all events and added steps, in their order.
     *
     * @param history the events that the execution's history has for this strategy's actions
     */
    final List<Entry> entries(List<Event> history) {
        List<Entry> all = new ArrayList<>();
        Iterator<Event> recorded = history.iterator();
        for (Entry entry : entries) {
            if (entry.fate != Fate.HAPPENED) {
                all.add(entry);
                continue;
            }
            Event planned = entry.event.event();
            Event actual = recorded.next();
            boolean lacksFault = At.plain(planned) instanceof HandoverFault
                    && !(At.plain(actual) instanceof HandoverFault);
            if (actual instanceof At at && at.event() instanceof Preempt) {
                actual = at.with(observer.asHappened(entry.event.number()));
            } else if (actual instanceof At at) {
                actual = new At(at.nanos(), lacksFault ? At.plain(planned) : at.event(), At.pointOf(planned));
            }
            if (!lacksFault) {
                all.add(new Entry(entry.event.with(actual), Fate.HAPPENED, null));
                continue;
            }
            // The delivery that remains of a fault is an event only in asynchronous time.
            if (!(actual instanceof At)) {
                all.add(new Entry(new NumberedEvent(NumberedEvent.ADDED, actual), Fate.HAPPENED, null));
            }
            if (entry.event.number() != NumberedEvent.ADDED) {
                all.add(new Entry(entry.event.with(actual instanceof At ? actual : planned), Fate.SKIPPED,
                        "the step ends before the fault"));
            }
        }
        remaining().forEach(event -> all.add(new Entry(event.with(asUnreached(event.event())), Fate.UNREACHED, null)));
        return all;
    }
}

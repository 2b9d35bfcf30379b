package dev.heddle.harness.inject;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.MessageValues;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Arrival;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Task;
import dev.heddle.harness.world.delivery.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The rule for matching an event to a pending message, timer or task. */
public enum Match {
    /** Requires the same actors, text and occurrence number (the {@code #1} in a schedule). */
    EXACT,
    /** Prefers the same occurrence, and falls back to the earliest with the same actors and text. */
    EARLIEST,
    /** Like {@link #EARLIEST}, for a text that differs because fields were renamed or added. */
    SAME_VALUES,
    /** Like {@link #EARLIEST}, for any text that begins with the same word. */
    SAME_KIND;

    private boolean hasText(Pending pending, String text) {
        return switch (this) {
            case EXACT, EARLIEST -> pending.hasText(text);
            case SAME_VALUES -> !pending.hasText(text) && new MessageValues(text).areKeptIn(valuesOf(pending));
            case SAME_KIND -> new MessageValues(text).hasKindOf(valuesOf(pending));
        };
    }

    private static MessageValues valuesOf(Pending pending) {
        return new MessageValues(Secrets.mask(pending.text()));
    }

    /** Returns the action for an event, or null if it is not possible now. */
    public @Nullable Action find(Event event, World world) {
        if (event instanceof Handover handover) {
            return pending(handover, world);
        } else if (event instanceof Arrive arrive) {
            Pending found = pending(arrive.handover(), world);
            return found == null || found.isQueued() ? null : new Arrival(found);
        } else if (event instanceof At at) {
            Action action = find(at.event(), world);
            return action == null ? null : new Intervention(at.nanos(), action);
        } else if (event instanceof Preempt preempt) {
            return world.node(Event.nodeOf(preempt.owner())) == null ? null : preempt;
        } else if (event instanceof SpuriousWakeup wakeup) {
            return world.simulated() && world.node(Event.nodeOf(wakeup.owner())) != null ? wakeup : null;
        } else if (event instanceof Postpone postpone) {
            return world.deviations().areEnabled() ? postpone : null;
        }
        return ((ReplayableEvent) event).find(world, this);
    }

    /** Returns the message, timer or task of a delivery, or null if it cannot be delivered now. */
    public @Nullable Pending pending(Handover handover, World world) {
        if (handover instanceof Fire fire) {
            List<Pending> timers = new ArrayList<>(world.ready());
            timers.addAll(world.armed());
            timers.removeIf(item -> !(item instanceof Timer && item.receiver().name().equals(fire.owner())));
            return pick(timers, fire.timer(), fire.occurrence());
        } else if (handover instanceof Run run) {
            return pick(
                    matching(world.ready(), item -> item instanceof Task && item.receiver().name().equals(run.owner())),
                    run.task(), run.occurrence());
        }
        Envelope wanted = ((Deliver) handover).message();
        Pending queued = pick(matching(world.ready(), item -> item instanceof Message message
                && message.to().name().equals(wanted.to()) && message.from().name().equals(wanted.from())),
                wanted.text(), wanted.occurrence());
        Message sent = message(wanted, world);
        if (sent != null && sent.occurrence() == wanted.occurrence()) {
            return sent;
        }
        return queued != null ? queued : sent;
    }

    private static List<Pending> matching(List<Pending> ready, Predicate<Pending> wanted) {
        return ready.isEmpty() ? List.of() : ready.stream().filter(wanted).toList();
    }

    /** Returns the matching message, or null if it cannot be delivered now. */
    public @Nullable Message message(Envelope envelope, World world) {
        Channel channel = world.channel(envelope.from(), envelope.to());
        if (channel == null || !channel.deliverable()) {
            return null;
        }
        Message earliest = null;
        for (int i = 0; i < channel.choices(); i++) {
            Message message = channel.get(i);
            if (!hasText(message, envelope.text())) {
                continue;
            }
            if (message.occurrence() == envelope.occurrence()) {
                return message;
            }
            if (earliest == null) {
                earliest = message;
            }
        }
        return this == EXACT ? null : earliest;
    }

    /** Returns the matching candidate, or null. */
    private <P extends Pending> @Nullable P pick(List<P> candidates, String text, int occurrence) {
        P earliest = null;
        for (P candidate : candidates) {
            if (!hasText(candidate, text)) {
                continue;
            }
            if (candidate.occurrence() == occurrence) {
                return candidate;
            }
            if (earliest == null || candidate.occurrence() < earliest.occurrence()) {
                earliest = candidate;
            }
        }
        return this == EXACT ? null : earliest;
    }
}

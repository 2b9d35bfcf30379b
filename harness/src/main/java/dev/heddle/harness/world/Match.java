package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import java.util.List;

/** The way in which an event is matched with a pending message, timer or task. */
public enum Match {
    /** Requires the same actors, text and occurrence number (the {@code #1} in a schedule). */
    EXACT,
    /** Prefers the same occurrence, and falls back to the earliest with the same actors and text. */
    EARLIEST;

    /** Returns the action for an event, or null if it is not possible now. */
    public Action find(Event event, World world) {
        return ((ReplayableEvent) event).find(world, this);
    }

    /** Returns the matching message, or null if it cannot be delivered now. */
    public Message message(Envelope envelope, World world) {
        Channel channel = world.channel(envelope.from(), envelope.to());
        if (channel == null || !channel.deliverable()) {
            return null;
        }
        Message earliest = null;
        for (int i = 0; i < channel.choices(); i++) {
            Message m = channel.get(i);
            if (m.text().equals(envelope.text())) {
                if (m.occurrence() == envelope.occurrence()) {
                    return m;
                }
                earliest = earliest == null ? m : earliest;
            }
        }
        return this == EXACT ? null : earliest;
    }

    /** Returns the matching message, or null if the network cannot drop or duplicate it now. */
    public Message exposed(Envelope envelope, World world) {
        Message message = message(envelope, world);
        return message != null && message.exposed() ? message : null;
    }

    /** Returns the older of two matches, unless it is null or the newer match has the given occurrence. */
    Pending first(Pending older, Pending newer, int occurrence) {
        return older == null || newer != null && newer.occurrence() == occurrence ? newer : older;
    }

    /** Returns the matching candidate, or null. */
    <P extends Pending> P pick(List<P> candidates, String text, int occurrence) {
        P first = null;
        for (P p : candidates) {
            if (p.text().equals(text)) {
                if (p.occurrence() == occurrence) {
                    return p;
                }
                first = first == null || p.occurrence() < first.occurrence() ? p : first;
            }
        }
        return this == EXACT ? null : first;
    }
}

package dev.heddle.harness.schedule.event;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.Vocabulary;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An intervention in simulated time: a command or fault that happens at a given time. Everything that is due at or
 * before that time happens first.
 *
 * @param nanos the time since the beginning of the execution
 * @param point the call that a fault hits. If that call has moved, a replay moves the fault with it.
 */
public record At(long nanos, Event event, Optional<CallPoint> point) implements Event.External {
    /** Creates an event that names no call. */
    public At(long nanos, Event event) {
        this(nanos, event, Optional.empty());
    }

    /**
     * Returns the parser for such events.
     *
     * @param events the events that can have a timestamp
     */
    public static Verb verb(Vocabulary events) {
        return new Verb("at 14.2s crash n1", (form, rest) -> {
            int space = rest.indexOf(' ');
            if (space < 0) {
                throw form.mismatch();
            }
            CallPoint.DividedLine line = CallPoint.divide(rest.substring(space + 1));
            return new At(form.nanos(rest.substring(0, space)), events.parse(line.event()), line.point());
        });
    }

    /** Returns the event without its timestamp. */
    public static Event plain(Event event) {
        return event instanceof At at ? at.event : event;
    }

    /** Returns the call that an event names, if any. */
    public static Optional<CallPoint> pointOf(Event event) {
        return event instanceof At at ? at.point : Optional.empty();
    }

    /** Returns the event without the call that it names. */
    public static Event withoutCall(Event event) {
        return event instanceof At at ? new At(at.nanos, at.event) : event;
    }

    /** Returns this event at a later time. */
    public At delayed(long delayNanos) {
        return new At(nanos + delayNanos, event, point);
    }

    /** Returns the given event with this event's time and call. */
    public At with(Event other) {
        return new At(nanos, other, point);
    }

    @Override
    public String line() {
        return "at " + Form.seconds(nanos) + " " + point.map(named -> named.line(event)).orElseGet(event::line);
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return event.words(shown);
    }

    @Override
    public List<String> nodes() {
        return event.nodes();
    }

    @Override
    public long atNanos() {
        return nanos;
    }

    @Override
    public boolean last() {
        return event.last();
    }

    @Override
    public boolean faultFree() {
        return event.faultFree();
    }

    @Override
    public Event.@Nullable Delivery delivery() {
        return event.delivery();
    }

    @Override
    public @Nullable Event withMessage(Envelope other) {
        Event changed = event.withMessage(other);
        return changed == null ? null : with(changed);
    }

    @Override
    public boolean concerns(String node) {
        return event.concerns(node);
    }

    @Override
    public @Nullable Event withoutNode(String node) {
        Event left = event.withoutNode(node);
        return left == null ? null : with(left);
    }

    @Override
    public boolean ends(Event earlier) {
        return event.ends(plain(earlier));
    }

    @Override
    public List<Event> milderForms() {
        return event.milderForms().stream().filter(form -> !(form instanceof Handover)).<Event>map(this::with).toList();
    }
}

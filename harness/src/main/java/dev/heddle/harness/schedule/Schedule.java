package dev.heddle.harness.schedule;

import dev.heddle.harness.support.text.Quantity;
import java.util.List;

/** A recorded execution: a header and the events in the order in which they were chosen. */
public record Schedule(Header header, List<Event> events) {
    public Schedule {
        events = List.copyOf(events);
    }

    /** Returns true if the schedule lists requests instead of steps, so that only an extension can follow it. */
    public boolean isScript() {
        return events.stream().anyMatch(ScriptLine.class::isInstance);
    }

    /** Returns the number of messages, timers and tasks delivered to actors, including boots. */
    public int deliveries() {
        return (int) events.stream().filter(e -> e instanceof Event.Delivery).count();
    }

    /** Returns the number of boots, commands and faults. */
    public int externals() {
        return (int) events.stream().filter(e -> e instanceof Event.External).count();
    }

    /** Returns a description of the length: {@code 18 steps}, or {@code 3 events} in simulated time. */
    public String length() {
        return Quantity.of(events.size(), header.timing().simulated() ? "event" : "step");
    }
}

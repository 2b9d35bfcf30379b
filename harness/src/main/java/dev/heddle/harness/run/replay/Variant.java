package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;

/** A changed form of a saved schedule. */
public record Variant(long seed, List<NumberedEvent> events) {
    public Variant {
        events = List.copyOf(events);
    }

    /** Returns the variant that changes nothing. */
    public static Variant of(Schedule schedule) {
        return new Variant(schedule.header().seed(), NumberedEvent.allOf(schedule));
    }

    Variant with(List<NumberedEvent> others) {
        return new Variant(seed, others);
    }

    /** Returns other events, given with their positions in this variant, with their numbers in the saved schedule. */
    Variant picking(List<NumberedEvent> byPosition) {
        return with(byPosition.stream().map(event -> event.number() == NumberedEvent.ADDED
                ? event
                : events.get(event.number() - 1).with(event.event())).toList());
    }

    /** @param saved the header of the saved schedule */
    public Schedule toSchedule(Header saved) {
        return new Schedule(saved.withSeed(seed), events.stream().map(NumberedEvent::event).toList());
    }
}

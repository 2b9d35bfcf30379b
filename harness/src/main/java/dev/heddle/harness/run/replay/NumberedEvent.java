package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An event that remembers which event of a saved schedule it stands for.
 *
 * @param number the 1-based position in the saved schedule, or {@link #ADDED}
 */
public record NumberedEvent(int number, Event event) {
    /** The number of a step that the saved schedule lacks. */
    public static final int ADDED = 0;

    static List<NumberedEvent> allOf(Schedule schedule) {
        return IntStream.range(0, schedule.events().size())
                .mapToObj(i -> new NumberedEvent(i + 1, schedule.events().get(i))).toList();
    }

    NumberedEvent with(Event other) {
        return new NumberedEvent(number, other);
    }
}

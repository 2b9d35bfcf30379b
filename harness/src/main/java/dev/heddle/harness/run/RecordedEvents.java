package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.phase.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The events that a schedule needs to repeat an execution in simulated time. */
final class RecordedEvents {
    private static final long MIN_END_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private RecordedEvents() {}

    /** Returns the commands and faults of an execution, and an event that ends it. */
    static List<Event> inSimulatedTime(History history, Phase phase, long elapsedNanos) {
        List<Event> events = new ArrayList<>(history.events());
        // If a handler returned before its fault was injected, only a plain delivery or arrival remains. Leave it out.
        events.removeIf(event -> !(At.plain(event) instanceof Event.External));
        boolean hasLastEvent = !events.isEmpty() && events.getLast().last();
        if (!hasLastEvent || phase == Phase.BETWEEN_ROUNDS) {
            long latestNanos = elapsedNanos + elapsedNanos / 10 + MIN_END_MARGIN_NANOS;
            events.add(new At(SimulatedTime.roundest(elapsedNanos, latestNanos), new End()));
        }
        return events;
    }

    /** Returns the events, with any load cut to whole seconds that reach just past a simulated time. */
    static List<Event> withLoadUntil(List<Event> events, long endNanos) {
        return events.stream().map(event -> {
            if (!(event instanceof At at && at.event() instanceof Load load)) {
                return event;
            }
            long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(endNanos - World.EPOCH_NANOS - at.nanos());
            Duration length = Collections.min(List.of(load.shape().length(), Duration.ofSeconds(seconds)));
            return at.with(new Load(load.shape().withLength(length)));
        }).toList();
    }
}

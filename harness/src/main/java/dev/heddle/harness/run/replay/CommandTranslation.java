package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.CommandFields;
import dev.heddle.harness.inject.command.WorkloadSample;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.FieldGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** The commands of a saved schedule with {@linkplain CommandFields today's fields}. */
final class CommandTranslation {
    private final Schedule schedule;
    private final CommandFields fields;

    CommandTranslation(Schedule schedule, Coordinator coordinator) {
        this.schedule = schedule;
        boolean hasFields = schedule.events().stream().map(At::plain)
                .anyMatch(event -> event instanceof Command command && FieldGroup.parse(command.text()).isPresent());
        List<String> sample = hasFields ? WorkloadSample.of(coordinator.target().workload()) : List.of();
        fields = new CommandFields(sample.stream().map(coordinator.world().operator().secrets()::mask).toList());
    }

    /** Returns the events with the most likely translation. An added field has a value of its own in each command. */
    List<NumberedEvent> first() {
        return translated((text, number) -> fields.translate(text, number));
    }

    /** Returns true if {@link #first} has had to choose among several fields for a value. */
    boolean isAmbiguous() {
        return schedule.events().stream().map(At::plain)
                .anyMatch(event -> event instanceof Command command && fields.isAmbiguous(command.text()));
    }

    /** Returns the events with another translation. */
    List<NumberedEvent> random(Rng rng) {
        int offset = rng.nextInt(Integer.MAX_VALUE / 2);
        long places = rng.nextLong();
        return translated((text, number) -> fields.translate(text, offset + number, new Rng(places)));
    }

    /** @param translation receives a command's text, and the number of its event */
    private List<NumberedEvent> translated(BiFunction<String, Integer, String> translation) {
        List<NumberedEvent> events = new ArrayList<>();
        for (NumberedEvent event : NumberedEvent.allOf(schedule)) {
            if (At.plain(event.event()) instanceof Command command && !command.startsSession()) {
                Event present =
                        new Command(command.client(), command.node(),
                                translation.apply(command.text(), event.number()));
                events.add(event.with(event.event() instanceof At at ? at.with(present) : present));
            } else {
                events.add(event);
            }
        }
        return events;
    }
}

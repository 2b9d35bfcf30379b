package dev.heddle.debugger;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.minimizer.EventShape;

/** The kinds of messages, timers and tasks. A kind is the first word of the item's text. */
final class Kinds {
    private Kinds() {}

    /**
     * Returns the kind of the message, timer or task that an event delivers or injects a fault into, or an empty
     * string.
     */
    static String of(Event event) {
        String text = switch (EventShape.handover(event)) {
            case Deliver deliver -> deliver.message().text();
            case Fire fire -> fire.timer();
            case Run run -> run.task();
            case null -> "";
        };
        return EventShape.kind(text);
    }
}

package dev.heddle.debugger;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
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
        Handover handover = EventShape.handover(event);
        String text = "";
        if (handover instanceof Deliver deliver) {
            text = deliver.message().text();
        } else if (handover instanceof Fire fire) {
            text = fire.timer();
        } else if (handover instanceof Run run) {
            text = run.task();
        }
        return EventShape.kind(text);
    }
}

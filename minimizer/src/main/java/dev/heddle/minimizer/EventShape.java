package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Handover;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Utilities for schedule events. */
public final class EventShape {
    private static final String BEFORE_CONTENTS = " {([<";

    private EventShape() {}

    /**
     * Returns an event's contribution to {@link Size}: 1 for most events, and 2 for a boot, which is both a delivery
     * and an external event. A final event, such as the start of a recovery phase, costs 1 extra, to favor explicit
     * steps.
     */
    static int weight(Event event) {
        int weight = (event instanceof Event.Delivery ? 1 : 0) + (external(event) ? 1 : 0);
        return Math.max(1, weight) + (event.last() ? 1 : 0);
    }

    /** Returns the message, timer or task that an event refers to, or null if there is none. */
    public static @Nullable Handover handover(Event event) {
        return event.delivery() instanceof Handover handover ? handover : null;
    }

    /**
     * Returns the faults of the given kinds that can be inserted into an execution: single events, and pairs of a fault
     * and the event that ends it.
     */
    static List<List<Event>> insertions(List<String> nodes, Set<Move> moves) {
        List<Event> single = Faults.ALL.stream()
                .flatMap(kind -> kind.moves().stream())
                .filter(moves::contains)
                .flatMap(move -> move.insertions(nodes).stream())
                .toList();
        List<List<Event>> insertions = new ArrayList<>();
        for (Event fault : single) {
            insertions.add(List.of(fault));
            single.stream().filter(end -> end.ends(fault)).forEach(end -> insertions.add(List.of(fault, end)));
        }
        return insertions;
    }

    /** Returns true for boots, commands and faults. */
    public static boolean external(Event event) {
        return event instanceof Event.External;
    }

    /** Returns the client of a command, or null if the event is not a command. */
    static @Nullable String client(Event event) {
        return At.plain(event) instanceof Command e ? e.client() : null;
    }

    /** Returns the kind of a message: its text up to the first space or bracket. */
    public static String kind(String text) {
        int end = 0;
        while (end < text.length() && BEFORE_CONTENTS.indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return text.substring(0, end);
    }
}

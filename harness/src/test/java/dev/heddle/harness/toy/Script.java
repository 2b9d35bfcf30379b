package dev.heddle.harness.toy;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;

/** Converts between events and schedule lines. */
public final class Script {
    private Script() {}

    /** Parses one event per line. */
    public static List<Event> events(String lines) {
        return lines.lines().filter(l -> !l.isBlank()).map(Faults.VOCABULARY::parse).toList();
    }

    /** Returns a schedule with three nodes and seed 7. */
    public static Schedule schedule(String lines) {
        return new Schedule(Header.of("toy", 3, 7), events(lines));
    }

    /** Formats one event per line. */
    public static String lines(List<Event> events) {
        StringBuilder out = new StringBuilder();
        events.forEach(e -> out.append(e.line()).append('\n'));
        return out.toString();
    }

    /** A three-node schedule in which {@link Bug#VOTES_TWICE} makes both n1 and n2 leader. */
    public static final String TWO_LEADERS = """
            boot n1
            boot n2
            boot n3
            fire n1 claim #1
            fire n2 claim #1
            deliver n1 -> n2 claim #1
            deliver n2 -> n1 claim #1
            deliver n2 -> n1 grant #1
            deliver n1 -> n2 grant #1
            run n1 lead#1
            run n2 lead#1
            """;
}

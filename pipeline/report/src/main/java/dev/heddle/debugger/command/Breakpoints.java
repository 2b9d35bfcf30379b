package dev.heddle.debugger.command;

import dev.heddle.debugger.DebuggerException;
import dev.heddle.debugger.Stop;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The breakpoints, by number. */
final class Breakpoints {
    private final TreeMap<Integer, Stop> stops = new TreeMap<>();
    private int last;

    /** Adds a breakpoint and returns its number. */
    int add(Stop stop) {
        stops.put(++last, stop);
        return last;
    }

    void delete(int number) {
        if (stops.remove(number) == null) {
            throw new DebuggerException("there is no breakpoint " + number + "; use 'breaks' to list them");
        }
    }

    void deleteAll() {
        stops.clear();
    }

    List<Stop> stops() {
        return new ArrayList<>(stops.values());
    }

    /** Returns a line for each breakpoint. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        stops.forEach((number, stop) -> lines.add(String.format("%4d  %s", number, stop.text())));
        return lines;
    }

    /** Returns the message for a breakpoint that was hit, or an empty string for any other stop condition. */
    String hitMessage(Stop stop) {
        for (Integer number : stops.keySet()) {
            if (stops.get(number) == stop) {
                return "break " + number + ": " + stop.text();
            }
        }
        return "";
    }
}

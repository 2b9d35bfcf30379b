package dev.heddle.harness.fuzz;

import dev.heddle.harness.event.At;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts that tell finds apart. Nothing that Heddle sees can prove that two finds show the same bug, so a cause
 * contains everything in which different bugs are likely to differ.
 */
final class FindCauses {
    /** The parts of a text that differ between executions of the same bug: quoted texts, contents, and numbers. */
    private static final Pattern VALUE =
            Pattern.compile("\"[^\"]*\"|\\[[^\\[\\]]*]|\\{[^{}]*}|-?[0-9][0-9a-f.,-]*(?<![.,])");

    private FindCauses() {}

    /**
     * Returns the cause of a violation: its shape, and its description without values. Unless the shape has a place in
     * the code, the cause also has the step that broke the property and the kinds of fault before it.
     *
     * @param step the kind of message, timer or task that was handled last; empty if it does not matter
     */
    static String of(Violation violation, String step, Schedule schedule) {
        String cause = violation.shape() + ": " + Stream.of(withoutValues(violation.detail()).split("[,;] ")).distinct()
                .collect(Collectors.joining(", "));
        return violation.kind().contains("@") && !violation.kind().endsWith(Violation.NOWHERE)
                ? cause
                : cause + (step.isEmpty() ? "" : "; on " + withoutValues(step)) + "; " + faults(schedule);
    }

    private static String withoutValues(String text) {
        String shorter = VALUE.matcher(text).replaceAll("#");
        return shorter.equals(text) ? text.strip().replaceAll("#+", "#") : withoutValues(shorter);
    }

    /** Returns the kinds of fault in a schedule, as in {@code after crash, partition}. */
    static String faults(Schedule schedule) {
        String kinds = schedule.events().stream().filter(FindCauses::isFault).map(At::plain)
                .filter(event -> !event.isRepair()).map(Event::keyword).distinct().sorted()
                .collect(Collectors.joining(", "));
        return kinds.isEmpty() ? "without faults" : "after " + kinds;
    }

    /** Returns true for a fault. A schedule lists a fault within a delivery only if that fault has happened. */
    private static boolean isFault(Event event) {
        return At.plain(event) instanceof Event.External && (!event.faultFree() || event.delivery() != null);
    }
}

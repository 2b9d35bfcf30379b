package dev.heddle.minimizer;

import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.fault.ServiceFault;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CodePoint;
import dev.heddle.harness.schedule.event.Preempt;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ordering of executions by size. */
final class Size {
    /** The ordering by the {@link #total}, then by external events: a fault is less likely than a late delivery. */
    static final Comparator<Execution> BY_COUNT =
            Comparator.comparingInt(Size::total).thenComparingInt(execution -> execution.schedule().externals())
                    .thenComparingLong(Size::load);

    /** The full ordering. Shorter and alphabetically earlier text favors round numbers and low-numbered nodes. */
    static final Comparator<Execution> ORDER = BY_COUNT
            .thenComparingInt(execution -> execution.nodes().size())
            .thenComparingLong(Size::countingFaults)
            .thenComparingInt(Size::distance)
            .thenComparing(Size::text, Size::compareText);

    private Size() {}

    /** Returns the number of deliveries and external events, including those of a recovery phase. */
    static int total(Execution execution) {
        return Stream.concat(execution.events().stream(), execution.recoveryPhaseEvents().stream())
                .mapToInt(EventShape::weight).sum();
    }

    /** Returns the rate of the execution's load times its length in seconds, or 0 if it has none. */
    static long load(Execution execution) {
        return Load.in(execution.events()).map(load -> load.shape().rate() * load.shape().length().toSeconds())
                .orElse(0L);
    }

    /** Returns the number of faults that let some messages pass first, which is hard to follow. */
    private static long countingFaults(Execution execution) {
        return execution.events().stream()
                .filter(event -> At.plain(event) instanceof ServiceFault fault && fault.call() > 1).count();
    }

    static int compareText(String one, String other) {
        return one.length() == other.length() ? one.compareTo(other) : one.length() - other.length();
    }

    /** Returns the sum of the distances from causes to their effects, ignoring boots. */
    private static int distance(Execution execution) {
        int sum = 0;
        for (int i = 0; i < execution.steps().size(); i++) {
            int cause = execution.steps().get(i).cause();
            sum += cause < 0 || execution.events().get(cause) instanceof Boot ? 0 : i - cause;
        }
        return sum;
    }

    private static String text(Execution execution) {
        return execution.events().stream().map(Size::withoutNames).map(Event::line).collect(Collectors.joining("\n"));
    }

    /** Leaves out the names of calls and methods, so that they do not decide which schedule is the smaller. */
    private static Event withoutNames(Event event) {
        if (At.plain(event) instanceof Preempt preempt) {
            Preempt bare = preempt.at(CodePoint.UNKNOWN);
            return event instanceof At at ? at.with(bare) : bare;
        }
        return At.withoutCall(event);
    }
}

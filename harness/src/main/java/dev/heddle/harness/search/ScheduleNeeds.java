package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kinds of event in a schedule. A failure needs at most these, and probably all of them if the schedule is minimal.
 * Events that only change the timing are left out.
 *
 * @param faults the sorted ids of the faults
 * @param commands the sorted first words of the commands, including those of an operator
 */
public record ScheduleNeeds(List<String> faults, List<String> commands) {
    public static final ScheduleNeeds NONE = new ScheduleNeeds(List.of(), List.of());

    /**
     * Returns the needs of a schedule in simulated time. In asynchronous time there are none, because most faults only
     * stand in for a delay there.
     */
    public static ScheduleNeeds of(Schedule schedule) {
        if (!schedule.header().timing().simulated()) {
            return NONE;
        }
        Stream<String> faults = FailureSignature.faultsIn(schedule).map(fault -> At.plain(fault).keyword()).distinct()
                .map(Faults::ofKeyword).flatMap(Optional::stream).map(FaultKind::id);
        Stream<String> commands = schedule.events().stream().map(At::plain).filter(Command.class::isInstance)
                .map(Command.class::cast).filter(command -> !command.client().equals(Workload.PROBER))
                .map(command -> command.text().split("[^\\p{L}-]", 2)[0]).filter(word -> !word.isEmpty());
        return new ScheduleNeeds(sorted(faults), sorted(commands));
    }

    /** Returns the sorted {@linkplain FaultKind#family families} of the faults. */
    public List<String> families() {
        return sorted(faults.stream().map(Faults::named).map(FaultKind::family));
    }

    private static List<String> sorted(Stream<String> words) {
        return words.distinct().sorted().toList();
    }
}

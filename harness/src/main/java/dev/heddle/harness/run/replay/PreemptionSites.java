package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CodePoint;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/** The operations that a schedule's preemptions may mean in today's code, as seen in the executions so far. */
final class PreemptionSites {
    /** The number by which an operation's occurrence on its line may have grown. */
    private static final int FURTHER_OCCURRENCES = 3;

    private final Schedule schedule;
    /** The operations that have followed each preemption, by the number of its event. */
    private final Map<Integer, Map<Place, CodePoint>> sites = new HashMap<>();

    private record Place(String owner, String location, int occurrence) {}

    PreemptionSites(Schedule schedule) {
        this.schedule = schedule;
    }

    /** The observer of one execution. */
    final class Observer {
        /** The occurrences since each preemption was planned. */
        private final Map<Integer, Map<List<String>, Integer>> counts = new LinkedHashMap<>();

        /** Begins to collect the operations that follow the preemption with the given number. */
        void begin(int number, World world) {
            counts.put(number, new HashMap<>());
            world.preemptions().observe(operation -> counts
                    .forEach((planned, seen) -> collect(planned, seen, operation, world.preemptions())));
        }

        private void collect(
                int number, Map<List<String>, Integer> seen, Preemptions.Reached operation, Preemptions preemptions) {
            Preempt recorded = recorded(number);
            String owner = operation.owner().name();
            if (!Event.nodeOf(owner).equals(Event.nodeOf(recorded.owner()))) {
                return;
            }
            String location = operation.site().location();
            int occurrence = seen.merge(List.of(owner, location), 1, Integer::sum);
            if (occurrence <= FURTHER_OCCURRENCES
                    || Math.abs(occurrence - recorded.occurrence()) <= FURTHER_OCCURRENCES) {
                sites.computeIfAbsent(number, first -> new LinkedHashMap<>())
                        .computeIfAbsent(new Place(owner, location, occurrence), _ -> preemptions.pointOf(operation));
            }
        }
    }

    Observer newObserver() {
        return new Observer();
    }

    private Preempt recorded(int number) {
        return (Preempt) At.plain(schedule.events().get(number - 1));
    }

    /** Moves each preemption to an operation with its recorded access, in its method or else in its file. */
    List<NumberedEvent> follow(List<NumberedEvent> events) {
        return move(events, () -> 0, true);
    }

    /** @param ranks returns, for each preemption in turn, the number of more similar operations to pass over */
    List<NumberedEvent> vary(List<NumberedEvent> events, IntSupplier ranks) {
        return move(events, ranks, false);
    }

    private List<NumberedEvent> move(List<NumberedEvent> events, IntSupplier ranks, boolean onlyIfNamed) {
        List<NumberedEvent> moved = new ArrayList<>();
        // Lines tend to move together, so each preemption tells where to look for the next in its file.
        Map<String, Integer> offsets = new HashMap<>();
        Map<List<String>, Preempt> replacements = new HashMap<>();
        for (NumberedEvent event : events) {
            if (!(At.plain(event.event()) instanceof Preempt)) {
                moved.add(event.with(resumingAt(replacements, event.event())));
                continue;
            }
            Preempt recorded = recorded(event.number());
            String file = fileOf(recorded.location());
            List<Preempt> ranked = candidates(event.number(), offsets.getOrDefault(file, 0)).stream()
                    .filter(candidate -> !onlyIfNamed || isNamedBy(recorded, candidate)).toList();
            Preempt chosen = ranked.isEmpty() ? recorded : ranked.get(ranks.getAsInt() % ranked.size());
            offsets.put(file, lineOf(chosen.location()) - lineOf(recorded.location()));
            replacements.put(List.of(recorded.owner(), recorded.location()), chosen);
            moved.add(event.with(event.event() instanceof At at ? at.with(chosen) : chosen));
        }
        return moved;
    }

    private static Event resumingAt(Map<List<String>, Preempt> replacements, Event event) {
        if (!(event instanceof Run run)) {
            return event;
        }
        return Optional.ofNullable(run.resumesAt()).map(location -> replacements.get(List.of(run.owner(), location)))
                .<Event>map(moved -> new Run(moved.owner(), TaskKind.RESUME_AT.label(moved.location()),
                        run.occurrence()))
                .orElse(event);
    }

    /** Returns the preemptions that may stand for a recorded one, the most similar first. */
    private List<Preempt> candidates(int number, int lineOffset) {
        Preempt recorded = recorded(number);
        int line = lineOf(recorded.location()) + lineOffset;
        return sites.getOrDefault(number, Map.of()).entrySet().stream()
                .map(site -> movedTo(recorded, site.getKey(), site.getValue()))
                .sorted(Comparator.comparing((Preempt candidate) -> !isNear(recorded, candidate))
                        .thenComparing(candidate -> !recorded.point().allowsAccessOf(candidate.point()))
                        .thenComparing(candidate -> !recorded.owner().equals(candidate.owner()))
                        .thenComparing(candidate -> !recorded.point().allowsMethodOf(candidate.point()))
                        .thenComparing(candidate -> recorded.occurrence() != candidate.occurrence())
                        .thenComparingInt(candidate -> Math.abs(lineOf(candidate.location()) - line)))
                .toList();
    }

    private Preempt movedTo(Preempt recorded, Place place, CodePoint point) {
        // The usual length depends on the location, and must not change with it.
        long usualNanos = SimulatedTime.preemptionNanos(schedule.header().seed(), recorded.location());
        boolean keepsLength = recorded.nanos() > 0 || !schedule.header().timing().simulated()
                || usualNanos == SimulatedTime.preemptionNanos(schedule.header().seed(), place.location);
        return new Preempt(place.owner, place.location, place.occurrence, recorded.steps(),
                keepsLength ? recorded.nanos() : usualNanos, point);
    }

    private static boolean isNamedBy(Preempt recorded, Preempt candidate) {
        return !recorded.point().equals(CodePoint.UNKNOWN) && recorded.point().allowsAccessOf(candidate.point())
                && isNear(recorded, candidate);
    }

    /** Returns true for an operation in the recorded file, or in a method with the recorded name. */
    private static boolean isNear(Preempt recorded, Preempt candidate) {
        String method = recorded.point().method();
        return fileOf(recorded.location()).equals(fileOf(candidate.location()))
                || (!method.isEmpty() && method.equals(candidate.point().method()));
    }

    private static String fileOf(String location) {
        return location.replaceFirst(":[0-9]{1,9}$", "");
    }

    /** Returns 0 for a location without a line. */
    private static int lineOf(String location) {
        int start = fileOf(location).length() + 1;
        return start < location.length() ? Integer.parseInt(location.substring(start)) : 0;
    }
}

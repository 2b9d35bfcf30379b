package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CodePoint;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntBinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The operations that a schedule's preemptions may mean in today's code, as seen in the executions so far. */
final class PreemptionSites {
    /** The number by which an operation's occurrence on its line may have grown. */
    private static final int FURTHER_OCCURRENCES = 3;
    /** The same for an existing test, whose preemptions count all operations since its start. */
    static final int FURTHER_OCCURRENCES_IN_TEST = 12;
    private static final int LESS_SIMILAR_ALTERNATIVES = 5;
    private static final double NEXT_RANK_PROBABILITY = 0.5;
    private static final double LESS_SIMILAR_PROBABILITY = 0.2;
    private static final Pattern LINE = Pattern.compile(":[0-9]{1,9}$");

    private final Header header;
    /** The preemptions to look for, by the numbers of their events. */
    private final Map<Integer, Preempt> wanted = new HashMap<>();
    /** The operations that have followed each preemption, by the number of its event. */
    private final Map<Integer, Map<Place, CodePoint>> sites = new TreeMap<>();

    private record Alternative(int event, int rank, boolean isTie) {}

    private record Place(String owner, String location, int occurrence) {}

    PreemptionSites(Schedule schedule) {
        this(schedule.header(), NumberedEvent.allOf(schedule));
    }

    private PreemptionSites(Header header, List<NumberedEvent> events) {
        this.header = header;
        for (NumberedEvent event : events) {
            if (At.plain(event.event()) instanceof Preempt preempt) {
                wanted.put(event.number(), preempt);
            }
        }
    }

    /** Returns the operations seen so far for some of the preemptions, as if these had been recorded as given. */
    PreemptionSites onlyFor(List<NumberedEvent> preemptions) {
        PreemptionSites some = new PreemptionSites(header, preemptions);
        some.sites.putAll(sites);
        some.sites.keySet().retainAll(some.wanted.keySet());
        return some;
    }

    /** The observer of one execution. */
    final class Observer {
        private final Map<Integer, Planned> planned = new LinkedHashMap<>();

        /** Begins to collect the operations that follow the preemption with the given number. */
        void begin(int number, Preempt preempt, World world) {
            planned.put(number, new Planned(preempt));
            world.preemptions().observe(operation -> planned
                    .forEach((own, state) -> collect(own, state, operation, world)));
        }

        boolean hasHit(int number) {
            Planned state = Objects.requireNonNull(planned.get(number));
            return state.occurrences >= state.event.occurrence();
        }

        long hitCount() {
            return planned.keySet().stream().filter(this::hasHit).count();
        }

        /** Returns a preemption with the name of the actor or thread that it has hit, if it has hit any. */
        Preempt asHappened(int number) {
            return Objects.requireNonNull(planned.get(number)).asHappened;
        }

        private void collect(int number, Planned state, Preemptions.Reached operation, World world) {
            Preempt recorded = recorded(number);
            String owner = operation.owner().name();
            if (!Event.nodeOf(owner).equals(Event.nodeOf(recorded.owner()))) {
                return;
            }
            Place place = state.count(owner, operation.site().location());
            int further = world.deviations().areEnabled() ? FURTHER_OCCURRENCES_IN_TEST : FURTHER_OCCURRENCES;
            if (place.occurrence <= FURTHER_OCCURRENCES
                    || Math.abs(place.occurrence - recorded.occurrence()) <= further) {
                sites.computeIfAbsent(number, first -> new LinkedHashMap<>())
                        .computeIfAbsent(place, _ -> world.preemptions().pointOf(operation));
            }
        }
    }

    /** A preemption of the running execution, with the operations since it was planned. */
    private static final class Planned {
        final Preempt event;
        final Map<List<String>, Integer> counts = new HashMap<>();
        int occurrences;
        Preempt asHappened;

        Planned(Preempt event) {
            this.event = event;
            asHappened = event;
        }

        Place count(String owner, String location) {
            Place place = new Place(owner, location, counts.merge(List.of(owner, location), 1, Integer::sum));
            if (event.appliesTo(owner) && event.location().equals(location)) {
                occurrences++;
                if (occurrences == event.occurrence()) {
                    asHappened =
                            new Preempt(owner, location, place.occurrence, event.steps(), event.nanos(), event.point());
                }
            }
            return place;
        }
    }

    Observer newObserver() {
        return new Observer();
    }

    private Preempt recorded(int number) {
        return Objects.requireNonNull(wanted.get(number));
    }

    /** Moves each preemption to an operation with its recorded access, in its method or else in its file. */
    List<NumberedEvent> follow(List<NumberedEvent> events) {
        return move(events, (_, _) -> 0, true);
    }

    /**
     * Moves one preemption to another operation, and the others to their most similar ones. The first alternatives are
     * the operations that only their lines tell apart.
     *
     * @param number 0 for no alternative
     */
    List<NumberedEvent> alternative(List<NumberedEvent> events, int number) {
        Optional<Alternative> chosen =
                number == 0 ? Optional.empty() : alternatives().stream().skip(number - 1L).findFirst();
        return move(events, (event, _) -> chosen.filter(one -> one.event == event).map(Alternative::rank).orElse(0),
                false);
    }

    /** Returns the number of alternatives that are worth a try: the equally similar operations, and a few more. */
    long likelyAlternatives() {
        List<Alternative> all = alternatives();
        return Math.min(all.size(), all.stream().filter(Alternative::isTie).count() + LESS_SIMILAR_ALTERNATIVES);
    }

    private List<Alternative> alternatives() {
        List<Alternative> all = new ArrayList<>();
        for (int event : sites.keySet()) {
            List<Preempt> ranked = candidates(event, 0);
            int ties = ties(recorded(event), ranked);
            IntStream.range(1, ranked.size()).forEach(rank -> all.add(new Alternative(event, rank, rank < ties)));
        }
        all.sort(Comparator.comparing((Alternative one) -> !one.isTie).thenComparingInt(Alternative::rank));
        return all;
    }

    /** Moves each preemption to a random operation, which is usually one of the most similar. */
    List<NumberedEvent> random(List<NumberedEvent> events, Rng rng) {
        return move(events, (_, ties) -> {
            int rank = 0;
            while (rng.chance(NEXT_RANK_PROBABILITY)) {
                rank++;
            }
            return rng.chance(LESS_SIMILAR_PROBABILITY) ? rank : rank % ties;
        }, false);
    }

    /** Returns the number of leading candidates that differ from the first only in their lines. */
    private static int ties(Preempt recorded, List<Preempt> ranked) {
        Comparator<Preempt> order = bySimilarity(recorded);
        return (int) ranked.stream().takeWhile(other -> order.compare(ranked.getFirst(), other) == 0).count();
    }

    /** @param ranks returns the index of a candidate, given the number of an event and that of its {@link #ties} */
    private List<NumberedEvent> move(List<NumberedEvent> events, IntBinaryOperator ranks, boolean onlyIfNamed) {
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
            Preempt chosen = ranked.isEmpty() ? recorded
                    : ranked.get(ranks.applyAsInt(event.number(), ties(recorded, ranked)) % ranked.size());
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
        List<Preempt> all = sites.getOrDefault(number, Map.of()).entrySet().stream()
                .map(site -> movedTo(recorded, site.getKey(), site.getValue())).sorted(bySimilarity(recorded)
                        .thenComparingInt(candidate -> Math.abs(lineOf(candidate.location()) - line))
                        .thenComparingInt(candidate -> Math.abs(candidate.occurrence() - recorded.occurrence())))
                .toList();
        // All threads of a pool pass the same operations, and would crowd out the other lines.
        Map<Place, Preempt> firstOwners = new LinkedHashMap<>();
        all.forEach(one -> firstOwners.putIfAbsent(new Place("", one.location(), one.occurrence()), one));
        return List.copyOf(firstOwners.values());
    }

    private static Comparator<Preempt> bySimilarity(Preempt recorded) {
        // Code may move to another class, so its access counts for more than its place.
        return Comparator.comparing((Preempt candidate) -> !recorded.point().allowsAccessOf(candidate.point()))
                .thenComparing(candidate -> !isNear(recorded, candidate))
                .thenComparing(candidate -> !recorded.point().allowsMethodOf(candidate.point()))
                .thenComparing(candidate -> !recorded.owner().equals(candidate.owner()))
                .thenComparing(candidate -> recorded.occurrence() != candidate.occurrence());
    }

    private Preempt movedTo(Preempt recorded, Place place, CodePoint point) {
        // The usual length depends on the location, and must not change with it.
        long usualNanos = SimulatedTime.preemptionNanos(header.seed(), recorded.location());
        boolean keepsLength = recorded.nanos() > 0 || !header.timing().simulated()
                || usualNanos == SimulatedTime.preemptionNanos(header.seed(), place.location);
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

    static String fileOf(String location) {
        return LINE.matcher(location).replaceFirst("");
    }

    /** Returns 0 for a location without a line. */
    static int lineOf(String location) {
        int start = fileOf(location).length() + 1;
        return start < location.length() ? Integer.parseInt(location.substring(start)) : 0;
    }
}

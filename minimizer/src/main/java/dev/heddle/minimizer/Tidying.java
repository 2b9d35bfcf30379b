package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.replay.Renaming;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The reductions that only make a schedule easier to read. They are applied to the final result. */
final class Tidying {
    private Tidying() {}

    /** Returns these reductions after all others, because a change of order or time can make an event unnecessary. */
    static List<Reduction> of(Execution execution, Set<Move> faults) {
        List<Reduction> all = new ArrayList<>(Reductions.of(execution, faults));
        if (execution.hasLoad()) {
            all.add(Tidying::roundTime);
        } else {
            all.addAll(List.of(Reduction.ofWhole(Tidying::names), Tidying::order, Tidying::roundTime));
        }
        return all;
    }

    /** Renames the nodes in order of first appearance, merges clients, and moves boots to the front. */
    static Stream<Candidate> names(Execution current) {
        List<Event> events = current.events();
        Map<String, String> nodes = new HashMap<>();
        Stream.concat(events.stream().filter(event -> !(event instanceof Boot)).flatMap(e -> e.nodes().stream()),
                current.nodes().stream()).filter(current.nodes()::contains).distinct()
                .forEach(node -> nodes.put(node, current.nodes().get(nodes.size())));
        Stream<Map<String, String>> clients = events.stream().map(EventShape::client).filter(Objects::nonNull)
                .distinct().map(client -> Map.of(client, "c1"));
        Stream<List<Event>> renamed = Stream.concat(Stream.of(nodes), clients)
                .map(names -> events.stream().map(Renaming.of(names)).toList());
        return Stream.concat(renamed, Stream.of(events))
                .flatMap(changed -> Stream.of(bootsFirst(changed, changed.size()),
                        bootsFirst(changed, (int) changed.stream().takeWhile(Boot.class::isInstance).count())))
                .map(changed -> Candidate.of(current, changed, Matching.FIRST_OF_KIND));
    }

    /** Moves early boot events to the front of the schedule, sorted by node name. */
    private static List<Event> bootsFirst(List<Event> events, int first) {
        List<Event> sorted = new ArrayList<>(events);
        sorted.subList(0, first).sort(Comparator.comparing((Event event) -> event instanceof Boot ? event.line() : null,
                Comparator.nullsLast(Comparator.naturalOrder())));
        return sorted;
    }

    /** Moves an event and its cause next to each other. */
    static Stream<Candidate> order(Execution current, int index) {
        List<Event> events = current.events();
        int cause = current.steps().get(index).cause();
        return cause < 0 || events.get(cause) instanceof Boot ? Stream.empty()
                : Stream.of(Edits.moved(events, cause, index - 1), Edits.moved(events, index, cause + 1))
                        .map(changed -> Candidate.of(current, changed));
    }

    /** Rounds the time of an event down or up, without passing its neighbors. */
    static Stream<Candidate> roundTime(Execution current, int index) {
        List<Event> events = current.events();
        if (!(events.get(index) instanceof At at)) {
            return Stream.empty();
        }
        long earliest = index == 0 ? 0 : events.get(index - 1).atNanos();
        long latest = index == events.size() - 1 ? Long.MAX_VALUE : events.get(index + 1).atNanos();
        return LongStream.iterate(TimeUnit.SECONDS.toNanos(10), unit -> at.nanos() % unit != 0, unit -> unit / 10)
                .flatMap(unit -> LongStream.of(at.nanos() / unit * unit, at.nanos() / unit * unit + unit))
                .filter(nanos -> nanos >= earliest && nanos <= latest)
                .mapToObj(nanos -> Candidate.of(current, Edits.replacing(events, index, new At(nanos, at.event()))));
    }
}

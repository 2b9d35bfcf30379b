package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.replay.Renaming;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reductions that remove events or simplify them. One list serves all kinds of schedule, because a reduction has
 * no candidates if the events that it changes are absent.
 */
final class Reductions {
    private Reductions() {}

    /**
     * Returns the reductions for an execution, from the largest groups to single events.
     *
     * @param faults the kinds of fault that may be inserted
     */
    static List<Reduction> of(Execution execution, Set<Move> faults) {
        return of(execution, Reduction.ofWhole(Reductions::nodes), new CausalReductions(faults).all(),
                Reductions::milder);
    }

    /** Returns the reductions for an expensive execution. They keep its nodes, and the severity of its faults. */
    static List<Reduction> essential(Execution execution) {
        return of(execution, (current, index) -> Stream.empty(), List.of(),
                (current, index) -> current.events().get(index).faultFree() ? milder(current, index) : Stream.empty());
    }

    private static List<Reduction> of(
            Execution execution, Reduction fewerNodes, List<Reduction> causal, Reduction milderEvents) {
        if (execution.hasLoad()) {
            return LoadReductions.ALL;
        }
        List<Reduction> all = new ArrayList<>(List.of(Reduction.ofWhole(Reductions::recoveryPhase),
                Reductions::lastRounds, Reductions::rounds, Reductions::kind,
                Reduction.ofWhole(Waits::longest), fewerNodes));
        all.addAll(DeltaDebugging.halving(execution.events().size()));
        all.addAll(causal);
        all.addAll(List.of(Reductions::single, Reductions::earlier, milderEvents));
        return all;
    }

    /** Replaces a recovery phase with its events, so that other reductions can remove them. */
    static Stream<Candidate> recoveryPhase(Execution current) {
        if (current.recoveryPhaseEvents().isEmpty()) {
            return Stream.empty();
        }
        int begin = current.events().size() - 1;
        List<Event> events = new ArrayList<>(current.events());
        events.addAll(current.recoveryPhaseEvents());
        return Stream.of(Edits.replacing(events, begin), Edits.replacing(events, begin, new PartitionFault.HealAll()))
                .map(changed -> Candidate.of(current, changed));
    }

    /** Keeps only the rounds from an index on. Unlike the other changes to rounds, this is cheap if few are left. */
    static Stream<Candidate> lastRounds(Execution current, int index) {
        return rounds(current, index).limit(1);
    }

    /** Removes all rounds before the one that starts at an index, or only the previous round. */
    static Stream<Candidate> rounds(Execution current, int index) {
        List<Event> events = current.events();
        if (!(At.plain(events.get(index)) instanceof NextRound)) {
            return Stream.empty();
        }
        long readyNanos = events.stream().filter(event -> ScheduleReplay.needsReadiness(At.plain(event))).findFirst()
                .orElseThrow().atNanos();
        return Stream.of(-1, lastBefore(events, index, NextRound.class::isInstance)).distinct().flatMap(kept -> {
            long gap = events.get(index).atNanos() - (kept < 0 ? readyNanos : events.get(kept).atNanos());
            List<Event> left = Edits.without(events, i -> i > kept && i <= index);
            // Whole-second shifts keep most periodic timers in phase, but any shift changes the latencies.
            return Stream.of(Edits.shifted(left, kept + 1, gap % TimeUnit.SECONDS.toNanos(1) - gap), left);
        }).map(left -> Candidate.of(current, left));
    }

    /** Removes all faults of a kind. They are scattered, so removing them in chunks would take many more replays. */
    static Stream<Candidate> kind(Execution current, int index) {
        List<Event> events = current.events();
        Event event = At.plain(events.get(index));
        Predicate<Event> alike = event.getClass()::isInstance;
        if (!isFault(event)) {
            return Stream.empty();
        }
        boolean isFirstOfKind = lastBefore(events, index, alike) < 0;
        if (!isFirstOfKind) {
            return Stream.empty();
        }
        return removing(current, i -> alike.test(At.plain(events.get(i))), List.of(Matching.FIRST_OF_KIND));
    }

    private static boolean isFault(Event event) {
        if (event instanceof Command || event instanceof Boot || event instanceof NextRound) {
            return false;
        }
        return EventShape.external(event) && !event.last() && !event.isRepair();
    }

    /** Removes one or two nodes: a violation with four nodes may be possible with two, but not with three. */
    static Stream<Candidate> nodes(Execution current) {
        List<String> names = current.nodes();
        List<Schedule> withoutOne = withoutEachNode(current.schedule(), names).toList();
        // In simulated time, each further cluster size takes seconds to start.
        Stream<Schedule> withoutTwo = current.simulated() ? Stream.empty()
                : withoutOne.stream().flatMap(smaller -> withoutEachNode(smaller, names.subList(0, names.size() - 1)));
        return Stream.concat(withoutOne.stream(), withoutTwo)
                .flatMap(smaller -> Matching.SELECTIVE.stream().map(matching -> new Candidate(smaller, matching)));
    }

    /** Removes each node in turn, with its events. The last node is renamed to fill the gap. */
    private static Stream<Schedule> withoutEachNode(Schedule schedule, List<String> names) {
        int last = names.size() - 1;
        return IntStream.iterate(last, i -> i >= 0 && last > 0, i -> i - 1).mapToObj(names::get)
                .map(node -> new Schedule(schedule.header().withNodes(last), schedule.events().stream()
                        .map(event -> event.withoutNode(node)).filter(Objects::nonNull)
                        .map(Renaming.of(Map.of(names.get(last), node))).toList()));
    }

    /** Removes an event, alone and with each event that ends it. If none can be removed, the execution is 1-minimal. */
    static Stream<Candidate> single(Execution current, int index) {
        return At.plain(current.events().get(index)) instanceof End ? Stream.empty()
                : Stream.concat(Stream.of(index), ends(current.events(), index))
                        .flatMap(end -> removing(current, i -> i == index || i == end, Matching.SELECTIVE));
    }

    /** Replaces an event with a {@linkplain Event#milderForms less severe} form, which may need no recovery event. */
    static Stream<Candidate> milder(Execution current, int index) {
        List<Event> events = current.events();
        return events.get(index).milderForms().stream().sorted(Comparator.comparing(Event::line, Size::compareText))
                .map(milder -> Edits.replacing(events, index, milder))
                .flatMap(changed -> Stream.concat(Stream.of(changed),
                        ends(events, index).limit(1).map(end -> Edits.replacing(changed, end))))
                .map(changed -> Candidate.of(current, changed));
    }

    /**
     * Moves a fault that waits for a packet to the start of the last session. It then hits one of the first packets
     * regardless of timing, so that the events that only align the timing can be removed.
     */
    static Stream<Candidate> earlier(Execution current, int index) {
        List<Event> events = current.events();
        int session = lastBefore(events, index, event -> event instanceof Command command && command.startsSession());
        if (session < 0 || events.get(session).atNanos() == events.get(index).atNanos()) {
            return Stream.empty();
        }
        return At.plain(events.get(index)).earlierForms().stream()
                .map(form -> Edits.replacing(events, index, new At(events.get(session).atNanos(), form)))
                .map(changed -> Candidate.of(current, Edits.moved(changed, index, session + 1)));
    }

    /** Removes the events at some indices, with and without stretched waits, for each of the matching modes. */
    static Stream<Candidate> removing(Execution current, IntPredicate removed, List<Matching> matchings) {
        List<Event> left = Edits.without(current.events(), removed);
        return Stream.of(Waits.stretched(left), left).distinct()
                .flatMap(events -> matchings.stream().map(matching -> Candidate.of(current, events, matching)));
    }

    /** Returns the indices of the events that end the fault at an index. */
    private static Stream<Integer> ends(List<Event> events, int index) {
        return IntStream.range(index + 1, events.size()).filter(i -> events.get(i).ends(events.get(index))).boxed();
    }

    /** Returns the index of the last matching event before an index, or -1. */
    private static int lastBefore(List<Event> events, int index, Predicate<Event> wanted) {
        return IntStream.iterate(index - 1, i -> i >= 0, i -> i - 1).filter(i -> wanted.test(At.plain(events.get(i))))
                .findFirst().orElse(-1);
    }
}

package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.replay.Renaming;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Random changes that help the minimizer escape a local minimum, in which no single event can be removed. All choices
 * are uniform, so there are no probabilities to tune.
 *
 * @param cluster the nodes of the largest cluster allowed
 * @param faults the kinds of fault that may be inserted
 */
record Mutations(List<String> cluster, Set<Move> faults, Rng rng) {
    /** Returns a random variant of an execution that has at least one event. */
    Candidate next(Execution current) {
        if (current.simulated()) {
            return retimed(current);
        }
        int index = rng.nextInt(current.events().size());
        List<Event> events = switch (rng.nextInt(3)) {
            case 0 -> CausalReductions.withoutEffects(current, index);
            case 1 -> reassigned(current, index);
            default -> coin() ? inserted(current) : reordered(current, index);
        };
        List<String> allowed = allowedNodes(current);
        boolean bootsLastNode = events.contains(new Boot(allowed.getLast()));
        int nodes = bootsLastNode ? allowed.size() : current.nodes().size();
        return new Candidate(new Schedule(current.schedule().header().withNodes(nodes), events), drawMatching());
    }

    private List<Event> reordered(Execution current, int index) {
        if (coin()) {
            return new CausalReductions(faults).overtaking(current, index);
        }
        return Edits.moved(current.events(), index, rng.nextInt(current.events().size()));
    }

    private Matching drawMatching() {
        if (coin()) {
            return Matching.IN_TURN;
        }
        return coin() ? Matching.FIRST_OF_KIND : any(Matching.SELECTIVE);
    }

    /**
     * Reassigns a range of events to other nodes: one node takes over from another, or two or three nodes swap roles.
     * Two elections won by two nodes may become two elections won by the same node.
     */
    List<Event> reassigned(Execution current, int from) {
        boolean takeOver = coin();
        String one = any(current.nodes());
        List<String> others = new ArrayList<>(takeOver ? allowedNodes(current) : current.nodes());
        others.remove(one);
        if (others.isEmpty()) {
            return current.events();
        }
        String other = any(others);
        String third = any(others);
        UnaryOperator<Event> renaming = Renaming.of(takeOver ? Map.of(one, other) : rotation(one, other, third));
        List<Event> events = new ArrayList<>(current.events());
        int to = coin() ? events.size() : rng.nextBetween(from + 1, events.size());
        boolean keepInFlight = coin();
        for (int i = from; i < to; i++) {
            boolean inFlight = events.get(i).delivery() instanceof Deliver && current.steps().get(i).cause() < from;
            boolean staysInFlight = keepInFlight && inFlight;
            if (!staysInFlight && !(events.get(i) instanceof Boot)) {
                events.set(i, renaming.apply(events.get(i)));
            }
        }
        if (current.steps().stream().limit(from).filter(step -> other.equals(step.node())).count() <= 1) {
            // An idle node may boot late. It then misses earlier messages, so they do not block later ones.
            int late = events.subList(0, from).contains(new Boot(other)) ? from - 1 : from;
            events.remove(new Boot(other));
            events.add(coin() ? late : 0, new Boot(other));
        }
        return events;
    }

    /** Returns the new names of nodes that each take the role of the next. The last two may be the same node. */
    private static Map<String, String> rotation(String first, String second, String third) {
        if (third.equals(second)) {
            return Map.of(first, second, second, first);
        }
        return Map.of(first, second, second, third, third, first);
    }

    /** Returns the current nodes plus one removed node, because a larger cluster may allow a shorter schedule. */
    private List<String> allowedNodes(Execution current) {
        List<String> wider = cluster.stream().limit(current.nodes().size() + 1).toList();
        return wider.containsAll(current.nodes()) ? wider : current.nodes();
    }

    /** Inserts events that could have happened, and possibly removes an existing event. */
    private List<Event> inserted(Execution current) {
        List<Event> events = new ArrayList<>(current.events());
        do {
            int index = rng.nextInt(current.events().size());
            List<List<Event>> possible = possibleBefore(current, index);
            events.addAll(index, possible.isEmpty() ? List.of() : any(possible));
        } while (coin());
        return coin() ? events : Edits.replacing(events, rng.nextInt(events.size()));
    }

    /** Returns the deliveries that are pending before an event, and one random fault. */
    private List<List<Event>> possibleBefore(Execution current, int index) {
        Set<List<Event>> possible = new LinkedHashSet<>();
        for (int i = 0; i < index; i++) {
            current.steps().get(i).created().forEach(created -> possible.add(List.of(created)));
            possible.remove(List.of(current.events().get(i)));
        }
        List<List<Event>> insertions = EventShape.insertions(current.nodes(), faults);
        if (!insertions.isEmpty()) {
            possible.add(any(insertions));
        }
        return List.copyOf(possible);
    }

    /**
     * Removes some events, and gives the others new times, waits and latencies. A fault may have to hit a window of
     * microseconds. Removing an earlier command moves that window, so reductions keep commands that only affect timing.
     */
    private Candidate retimed(Execution current) {
        List<Event> all = current.events();
        double share = rng.nextLogUniform(1.0 / all.size(), 1);
        // Unlike commands, faults are rarely needed only for their effect on timing.
        List<Event> kept = Edits.without(all,
                i -> !isFixed(all.get(i)) && rng.chance(all.get(i).faultFree() ? share : share / all.size()));
        List<Event> events = Waits.map(kept, wait -> coin() ? wait : new Postpone(wait.step(), micros()));
        for (int i = 0; i < events.size(); i++) {
            long gap = events.get(i).atNanos() - (i == 0 ? 0 : events.get(i - 1).atNanos());
            if (gap > 0 && !isFixed(events.get(i)) && coin()) {
                events = Edits.shifted(events, i, TimeUnit.MICROSECONDS.toNanos(micros()) - gap);
            }
        }
        Header header = current.schedule().header();
        return new Candidate(new Schedule(coin() ? header : header.withSeed(rng.nextLong()), events), Matching.EQUAL);
    }

    private static boolean isFixed(Event event) {
        return event.last() || At.plain(event) instanceof NextRound;
    }

    private int micros() {
        return (int) rng.nextLogUniform(1, Tuning.LONG_WAIT_MICROS);
    }

    private boolean coin() {
        return rng.nextInt(2) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(rng.nextInt(choices.size()));
    }
}

package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.external.Boot;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Mutation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A mutation that reassigns events to other nodes, within a random range: one node takes over the events of another, or
 * two or three nodes swap theirs. Two elections won by two nodes may become two elections won by the same node.
 *
 * <p>A node that takes over events may be one that was removed from the cluster before, since the smallest cluster does
 * not always have the shortest execution.
 */
final class ReassignNodes implements Mutation {
    private static final double TAKE_OVER = 0.4;
    private static final double BOUNDED_RANGE = 0.3;
    private static final double BOOT_LATE = 0.5;
    private static final double KEEP_MESSAGES_IN_FLIGHT = 0.5;
    private static final double LAST_OF_KIND = 0.3;

    private final List<String> largestCluster;

    /** @param largestCluster the nodes of the largest cluster allowed */
    ReassignNodes(List<String> largestCluster) {
        this.largestCluster = List.copyOf(largestCluster);
    }

    @Override
    public Candidate mutate(Execution current, Rng rng) {
        List<Map<String, String>> assignments = rng.chance(TAKE_OVER) ? takeOvers(current) : swaps(current);
        Matching matching = rng.chance(LAST_OF_KIND) ? Matching.LAST_OF_KIND : Matching.FIRST_OF_KIND;
        int size = current.events().size();
        if (assignments.isEmpty() || size == 0) {
            return Candidate.of(current, current.events(), matching);
        }
        int from = rng.nextInt(size);
        int to = rng.chance(BOUNDED_RANGE) ? from + rng.nextInt(size - from) + 1 : size;
        Map<String, String> assignment = assignments.get(rng.nextInt(assignments.size()));
        boolean bootLate = rng.chance(BOOT_LATE);
        List<Event> events = reassign(current, assignment, from, to, rng.chance(KEEP_MESSAGES_IN_FLIGHT));
        int nodes = current.nodes().size();
        for (String node : candidates(current).stream().filter(assignment::containsValue).toList()) {
            if (!current.nodes().contains(node)) {
                events.add(bootLate ? from : 0, new Boot(node));
                nodes++;
            } else if (bootLate && isIdle(current, node, from)) {
                // Messages sent to the node before its boot are lost, so they do not block later ones.
                events.remove(new Boot(node));
                events.add(from - 1, new Boot(node));
            }
        }
        return new Candidate(new Schedule(current.schedule().header().withNodes(nodes), events), matching);
    }

    private static List<Event> reassign(
            Execution current, Map<String, String> assignment, int from, int to, boolean keepInFlight) {
        UnaryOperator<Event> renaming = EventShape.renaming(assignment);
        List<Event> events = new ArrayList<>(current.events());
        for (int i = from; i < to; i++) {
            Event event = events.get(i);
            boolean inFlight = event.delivery() instanceof Deliver && current.steps().get(i).cause() < from;
            if (!EventShape.boot(event) && !(keepInFlight && inFlight)) {
                events.set(i, renaming.apply(event));
            }
        }
        return events;
    }

    private List<Map<String, String>> takeOvers(Execution current) {
        List<Map<String, String>> all = new ArrayList<>();
        for (String node : current.nodes()) {
            candidates(current).stream().filter(other -> !other.equals(node)).forEach(o -> all.add(Map.of(node, o)));
        }
        return all;
    }

    private static List<Map<String, String>> swaps(Execution current) {
        List<String> nodes = current.nodes();
        List<Map<String, String>> all = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            String one = nodes.get(i);
            List<String> others = nodes.subList(i + 1, nodes.size());
            for (String other : others) {
                all.add(Map.of(one, other, other, one));
                others.stream()
                        .filter(third -> !third.equals(other))
                        .forEach(third -> all.add(Map.of(one, other, other, third, third, one)));
            }
        }
        return all;
    }

    /** Returns the nodes of the cluster, and one more if a larger cluster is allowed. */
    private List<String> candidates(Execution current) {
        int count = current.nodes().size();
        return count < largestCluster.size() && largestCluster.subList(0, count).equals(current.nodes())
                ? largestCluster.subList(0, count + 1)
                : current.nodes();
    }

    /** Returns true if a node boots before an event and does nothing else until then. */
    private static boolean isIdle(Execution current, String node, int event) {
        return current.events().subList(0, event).contains(new Boot(node))
                && current.steps().subList(0, event).stream().filter(s -> node.equals(s.node())).count() == 1;
    }
}

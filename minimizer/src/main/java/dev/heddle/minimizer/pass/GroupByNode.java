package dev.heddle.minimizer.pass;

import dev.heddle.harness.schedule.Event;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A pass that groups events by node, and moves commands next to their deliveries, to make schedules
 * readable.
 */
final class GroupByNode extends SweepPass {
    GroupByNode() {
        super("order");
    }

    @Override
    List<Candidate> candidates(Execution current, int index) {
        List<Candidate> candidates = new ArrayList<>();
        List<Step> steps = current.steps();
        String node = steps.get(index).node();
        if (node == null) {
            int effect = next(steps, index, step -> step.cause() == index);
            return effect > index + 1 && effect < steps.size() ? List.of(moved(current, index, effect - 1)) : List.of();
        }
        int earlier = index - 1;
        while (earlier >= 0 && !Objects.equals(steps.get(earlier).node(), node)) {
            earlier--;
        }
        int later = nextOfNode(steps, index);
        if (earlier >= 0 && earlier < index - 1) {
            candidates.add(moved(current, index, earlier + 1));
            if (later == index + 1 && nextOfNode(steps, later) < steps.size()) {
                // Two adjacent events must both move to eliminate a switch between nodes.
                List<Event> parted = new ArrayList<>(candidates.get(0).schedule().events());
                parted.add(nextOfNode(steps, later) - 1, parted.remove(later));
                candidates.add(Candidate.of(current, parted, Matching.EQUAL));
            }
        }
        if (later < steps.size() && later > index + 1) {
            candidates.add(moved(current, index, later - 1));
        }
        return candidates;
    }

    /** Returns the index of the next event on the same node, or the number of events if there is none. */
    private static int nextOfNode(List<Step> steps, int index) {
        return next(steps, index, step -> steps.get(index).node().equals(step.node()));
    }

    private static int next(List<Step> steps, int index, Predicate<Step> wanted) {
        return IntStream.range(index + 1, steps.size()).filter(i -> wanted.test(steps.get(i))).findFirst()
                .orElse(steps.size());
    }

    private static Candidate moved(Execution current, int from, int to) {
        List<Event> events = new ArrayList<>(current.events());
        events.add(to, events.remove(from));
        return Candidate.of(current, events, Matching.EQUAL);
    }
}

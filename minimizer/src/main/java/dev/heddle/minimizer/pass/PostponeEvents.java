package dev.heddle.minimizer.pass;

import dev.heddle.harness.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.EventShape;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Mutation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Moves a few events, or all of them, to right before the first event that depends on them. A node that boots
 * later, for example, receives fewer messages.
 */
final class PostponeEvents implements Mutation {
    private static final int MAX_EDITS = 4;
    private static final double ALL = 0.2;

    @Override
    public Candidate mutate(Execution current, Rng rng) {
        int size = current.events().size();
        List<Integer> order = IntStream.range(0, size).boxed().collect(Collectors.toList());
        Causality causality = new Causality(current);
        int end = EventShape.fairEnd(current.events());
        if (rng.chance(ALL)) {
            for (int index = size - 1; index >= 0; index--) {
                postpone(index, end, order, causality);
            }
        } else {
            for (int left = 1 + rng.nextInt(MAX_EDITS); left > 0 && size > 0; left--) {
                postpone(rng.nextInt(size), end, order, causality);
            }
        }
        return Candidate.of(current, order.stream().map(current.events()::get).toList(), Matching.EQUAL);
    }

    private static void postpone(Integer index, int end, List<Integer> order, Causality causality) {
        List<Integer> dependents = causality.dependents(index);
        if (index == end) {
            return;
        }
        order.remove(index);
        int first = end < 0 ? order.size() : order.indexOf(end);
        for (Integer event : dependents) {
            first = Math.min(first, order.indexOf(event));
        }
        order.add(first, index);
    }
}

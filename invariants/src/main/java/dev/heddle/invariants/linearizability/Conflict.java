package dev.heddle.invariants.linearizability;

import dev.heddle.invariants.linearizability.LinearizationSearch.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * A minimal set of operations whose answers contradict each other, to explain why a history is not linearizable.
 *
 * <p>An operation is left out if there is still no valid order when its answer is ignored. The remaining set is
 * minimal: if any of its answers were ignored, there would be a valid order. An operation also stays if the search
 * reaches its limit.
 *
 * @param <S> the state of the data
 */
final class Conflict<S> {
    private final Model<S> model;
    private final int bound;
    private final List<Operation> culprits = new ArrayList<>();
    private final int answered;

    /** @param operations a history that is not linearizable */
    Conflict(Model<S> model, List<Operation> operations, int bound) {
        this.model = model;
        this.bound = bound;
        answered = (int) operations.stream().filter(o -> !o.isPending()).count();
        List<Operation> relaxed = new ArrayList<>(operations);
        for (int i = 0; i < relaxed.size(); i++) {
            Operation operation = relaxed.get(i);
            if (!operation.isPending()) {
                relaxed.set(i, operation.relaxed());
                if (new LinearizationSearch<>(model, relaxed, bound).run() != Verdict.NOT_LINEARIZABLE) {
                    relaxed.set(i, operation);
                    culprits.add(operation);
                }
            }
        }
    }

    /** Returns one line with the operations and their start and end times, which only show the order of events. */
    @Override
    public String toString() {
        TreeMap<Integer, Integer> times = new TreeMap<>();
        culprits.forEach(o -> {
            times.put(o.invokedAt(), 0);
            times.put(o.answeredAt(), 0);
        });
        int number = 0;
        for (Integer time : times.keySet()) {
            times.put(time, ++number);
        }
        StringBuilder text = new StringBuilder();
        for (Operation o : culprits) {
            text.append(text.isEmpty() ? "" : ", ").append(o.client()).append(' ').append(o.command()).append(" -> ")
                    .append(o.answer()).append(" [").append(times.get(o.invokedAt())).append('-')
                    .append(times.get(o.answeredAt())).append(']');
        }
        int others = answered - culprits.size();
        return others == 0 ? text.toString() : text.append("; ").append(others).append(" more answered").toString();
    }
}

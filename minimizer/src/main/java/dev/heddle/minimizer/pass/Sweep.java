package dev.heddle.minimizer.pass;

import dev.heddle.harness.random.Rng;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Proposals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/**
 * The candidates for each position of an execution, from last to first, since late events have fewer
 * consequences. With a random order it starts anywhere and may go forward. After a success it continues at the same
 * position.
 */
final class Sweep implements Proposals {
    private final ToIntFunction<Execution> positions;
    private final BiFunction<Execution, Integer, List<Candidate>> candidatesAt;
    private final boolean forward;
    private final Deque<Candidate> waiting = new ArrayDeque<>();
    private Execution current;
    private int next;
    private int left;

    Sweep(Execution current, Rng order, ToIntFunction<Execution> positions,
            BiFunction<Execution, Integer, List<Candidate>> candidatesAt) {
        this.positions = positions;
        this.candidatesAt = candidatesAt;
        this.current = current;
        left = positions.applyAsInt(current);
        forward = order != null && order.chance(0.5);
        next = order == null || left == 0 ? left - 1 : order.nextInt(left);
    }

    @Override
    public Candidate next() {
        while (waiting.isEmpty() && left > 0) {
            int count = positions.applyAsInt(current);
            if (count == 0) {
                return null;
            }
            next = Math.floorMod(next, count);
            waiting.addAll(candidatesAt.apply(current, next));
            next += forward ? 1 : -1;
            left--;
        }
        return waiting.poll();
    }

    @Override
    public void accepted(Execution now) {
        waiting.clear();
        if (forward) {
            // The event at this position was removed, and the next one has moved up.
            next--;
        }
        current = now;
        left = Math.min(left, positions.applyAsInt(now));
    }
}

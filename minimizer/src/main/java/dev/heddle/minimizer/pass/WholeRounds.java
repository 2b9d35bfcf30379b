package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.external.Settle;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.strategy.ScheduleReplay;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Pass;
import dev.heddle.minimizer.Proposals;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A pass that removes whole rounds, and moves the subsequent events earlier. It first keeps only the last round, which
 * contains the violation. If that fails, it tries once to remove each earlier round.
 */
final class WholeRounds implements Pass {
    private static final long SECOND = 1_000_000_000;

    @Override
    public String name() {
        return "whole rounds";
    }

    /** Returns the index of the first event of each round. */
    static List<Integer> starts(List<Event> events) {
        return IntStream.range(0, events.size())
                .filter(i -> i == 0 || At.plain(events.get(i)) instanceof Settle.NextRound).boxed().toList();
    }

    @Override
    public Proposals propose(Execution start, Rng order) {
        return new Proposals() {
            private Execution current = start;
            /** The number of leading rounds that the pass has not yet tried to remove individually. */
            private int untried = starts(start.events()).size() - 1;
            private Iterator<List<Event>> remaining = without(start.events(), 0, untried > 1 ? untried : 0);

            @Override
            public Candidate next() {
                if (!remaining.hasNext() && untried > 0) {
                    untried--;
                    remaining = without(current.events(), untried, untried + 1);
                }
                return remaining.hasNext() ? Candidate.of(current, remaining.next(), Matching.EQUAL) : null;
            }

            @Override
            public void accepted(Execution smaller) {
                current = smaller;
                untried = Math.min(untried, starts(smaller.events()).size() - 1);
                remaining = Collections.emptyIterator();
            }
        };
    }

    /**
     * Returns variants without the rounds in {@code [first, end)}. The later events either take the place of those
     * rounds, leave a one-round gap (which the system may need for startup), or keep their times, on which their
     * latencies depend.
     */
    private static Iterator<List<Event>> without(List<Event> events, int first, int end) {
        if (first == end) {
            return Collections.emptyIterator();
        }
        List<Integer> starts = starts(events);
        int from = starts.get(first);
        int to = starts.get(end);
        List<Event> before = events.subList(0, first == 0 ? 0 : from + 1);
        long freeNanos = first == 0 ? readyNanos(events) : events.get(from).atNanos();
        long keptNanos = events.get(to).atNanos();
        return Stream.of(freeNanos, events.get(starts.get(first + 1)).atNanos(), keptNanos)
                // Whole seconds keep the times readable, and preserve the phase of most periodic timers.
                .map(nanos -> (keptNanos - nanos) / SECOND * SECOND).distinct()
                .map(shift -> Stream.concat(before.stream(), events.stream().skip(to + 1)
                        .map(event -> new At(event.atNanos() - shift, At.plain(event)))).toList())
                .iterator();
    }

    /** Returns the earliest time at which the system is known to be ready. */
    private static long readyNanos(List<Event> events) {
        return events.stream().filter(event -> ScheduleReplay.needsReadiness(At.plain(event))).findFirst()
                .orElseThrow().atNanos();
    }
}

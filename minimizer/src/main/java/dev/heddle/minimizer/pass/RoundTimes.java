package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A pass that rounds the times of interventions and of the schedule's end. */
final class RoundTimes extends SweepPass {
    private static final long LARGEST_UNIT = 10_000_000_000L;
    private static final long SMALLEST_UNIT = 1000;

    RoundTimes() {
        super("round times");
    }

    @Override
    List<Candidate> candidates(Execution current, int index) {
        List<Event> events = current.events();
        At event = (At) events.get(index);
        long before = index == 0 ? 0 : ((At) events.get(index - 1)).nanos();
        long after = index == events.size() - 1 ? Long.MAX_VALUE : ((At) events.get(index + 1)).nanos();
        SortedSet<Long> rounder = new TreeSet<>(
                Comparator.comparingInt((Long nanos) -> Form.seconds(nanos).length()).thenComparing(nanos -> nanos));
        for (long unit = LARGEST_UNIT; unit >= SMALLEST_UNIT; unit /= 10) {
            long lower = event.nanos() / unit * unit;
            rounder.addAll(List.of(lower, lower + unit));
        }
        return rounder.headSet(event.nanos()).stream()
                .filter(nanos -> nanos >= before && nanos <= after)
                .map(nanos -> {
                    List<Event> changed = new ArrayList<>(events);
                    changed.set(index, new At(nanos, event.event()));
                    return Candidate.of(current, changed, Matching.EQUAL);
                })
                .toList();
    }
}

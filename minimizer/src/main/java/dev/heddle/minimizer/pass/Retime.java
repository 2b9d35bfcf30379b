package dev.heddle.minimizer.pass;

import dev.heddle.harness.event.At;
import dev.heddle.harness.external.Settle;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Mutation;
import java.util.ArrayList;
import java.util.List;

/**
 * A mutation that removes some interventions, and gives the others new times and latencies.
 *
 * <p>A fault may have to hit a window of microseconds. Removing an earlier command moves that window, so shrinking
 * alone keeps commands that only fill time.
 */
final class Retime implements Mutation {
    private static final LogUniform SHARE_REMOVED = new LogUniform(0.05, 1);
    private static final LogUniform GAP_NANOS = new LogUniform(1e4, 1e7);
    private static final double NEW_SEED = 0.5;
    private static final double NEW_GAP = 0.5;

    @Override
    public Candidate mutate(Execution current, Rng rng) {
        double share = SHARE_REMOVED.next(rng);
        List<Event> events = new ArrayList<>();
        long before = 0;
        long now = 0;
        for (Event timed : current.events()) {
            Event event = At.plain(timed);
            long gap = timed.atNanos() - before;
            before = timed.atNanos();
            boolean fixed = event.last() || event instanceof Settle.NextRound;
            // Remove a fault less often than a command, because faults are rarely just filler.
            if (!fixed && rng.chance(event.faultFree() ? share : share / current.events().size())) {
                continue;
            }
            if (!fixed && before > 0 && rng.chance(NEW_GAP)) {
                gap = (long) GAP_NANOS.next(rng) / 1000 * 1000;
            }
            now += gap;
            events.add(new At(now, event));
        }
        Header header = current.schedule().header();
        Schedule changed = new Schedule(rng.chance(NEW_SEED) ? header.withSeed(rng.nextLong()) : header, events);
        return new Candidate(changed, Matching.EQUAL);
    }
}

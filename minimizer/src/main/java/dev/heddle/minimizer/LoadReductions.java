package dev.heddle.minimizer;

import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.fault.SlowPeer;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The reductions for a schedule with a load. They are few, because each replay sends thousands of requests. The ramp
 * stays as it is: a steeper one would be a harder load than the scenario has stated.
 */
final class LoadReductions {
    static final List<Reduction> ALL =
            List.of(LoadReductions::withoutFault, LoadReductions::lowerRate, LoadReductions::sooner,
                    Reductions::single);

    /** A wait that is not worth a replay to shorten. */
    private static final long SHORT_WAIT_SECONDS = 5;

    private LoadReductions() {}

    /** Removes a fault. The other events are rarely unnecessary, so their turn comes last. */
    static Stream<Candidate> withoutFault(Execution current, int index) {
        Event event = At.plain(current.events().get(index));
        return event.faultFree() || event.last() ? Stream.empty() : Reductions.single(current, index);
    }

    /** Lowers the rate by half or by a quarter. */
    static Stream<Candidate> lowerRate(Execution current, int index) {
        List<Event> events = current.events();
        if (!(events.get(index) instanceof At at && at.event() instanceof Load load)) {
            return Stream.empty();
        }
        return load.shape().lighterForms().stream()
                .map(lighter -> Edits.replacing(events, index, at.with(new Load(lighter))))
                .map(changed -> Candidate.of(current, changed));
    }

    /**
     * Removes or halves the wait before an event under the load, and ends any slowness that much sooner. A recorded
     * load ends when it is no longer needed, so this also shortens the load.
     */
    static Stream<Candidate> sooner(Execution current, int index) {
        List<Event> events = current.events();
        if (Load.in(events.subList(0, index)).isEmpty()) {
            return Stream.empty();
        }
        Event previous = events.get(index - 1);
        long waitNanos = events.get(index).atNanos() - previous.atNanos();
        long lastsNanos = At.plain(previous) instanceof SlowPeer slow ? slow.length().toNanos() : 0;
        long idleSeconds = TimeUnit.NANOSECONDS.toSeconds(waitNanos - lastsNanos);
        long halfSeconds = TimeUnit.NANOSECONDS.toSeconds(waitNanos / 2);
        return Stream.of(idleSeconds, halfSeconds).filter(seconds -> seconds >= SHORT_WAIT_SECONDS)
                .map(seconds -> Edits.shifted(events, index, -TimeUnit.SECONDS.toNanos(seconds)))
                .map(shifted -> Candidate.of(current, withoutOverlap(shifted, index - 1)));
    }

    /** Lets the slowness at an index, if there is one, end with the next event. */
    private static List<Event> withoutOverlap(List<Event> events, int index) {
        if (!(events.get(index) instanceof At at && at.event() instanceof SlowPeer slow)) {
            return events;
        }
        long untilNextMillis = TimeUnit.NANOSECONDS.toMillis(events.get(index + 1).atNanos() - at.nanos());
        SlowPeer shorter = slow.lasting(Math.max(1, Math.min(slow.length().toMillis(), untilNextMillis)));
        return Edits.replacing(events, index, at.with(shorter));
    }
}

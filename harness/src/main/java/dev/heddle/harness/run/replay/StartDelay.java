package dev.heddle.harness.run.replay;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.ScaleOut;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * The delay that a schedule needs because the system now starts later. A command that comes before its receiver exists
 * is lost, or waits until the faults that should follow it are over.
 */
final class StartDelay {
    private static final long SHORTEST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** The number of bisections, after which the delay is at most 30% too long. */
    private static final int BISECTIONS = 5;

    private StartDelay() {}

    /** Returns the number of requests in the last execution that had to wait, or were neither handled nor served. */
    static int earlyRequests(World world) {
        BitSet early = new BitSet();
        for (ClientEvent event : world.clients()) {
            if (event.begins(ClientEvent.Role.COMMAND) || event.begins(ClientEvent.Role.CALL)) {
                early.set(event.operation(), !world.port().wasHandled(event.operation()));
            } else if (event instanceof ClientEvent.Replied reply && !reply.error()) {
                early.clear(event.operation());
            }
            if (world.port().hasWaited(event.operation())) {
                early.set(event.operation());
            }
        }
        return early.cardinality();
    }

    /**
     * Returns about the shortest delay with which as few commands come too early as with a long one.
     *
     * @param probe runs events, and returns the number of {@link #earlyRequests}
     */
    static long measure(List<NumberedEvent> events, ToIntFunction<List<NumberedEvent>> probe) {
        List<NumberedEvent> commands = commandsOfFirstRound(events);
        int earlyAtOnce = probe.applyAsInt(commands);
        int earlyLater = earlyAtOnce == 0 ? 0 : probe.applyAsInt(TimeVariation.delayed(commands, LONGEST_NANOS));
        if (earlyLater >= earlyAtOnce) {
            return 0;
        }
        long tooShort = SHORTEST_NANOS;
        long enough = LONGEST_NANOS;
        for (int i = 0; i < BISECTIONS; i++) {
            long middle = TimeVariation.rounded(Math.sqrt((double) tooShort * enough));
            if (probe.applyAsInt(TimeVariation.delayed(commands, middle)) <= earlyLater) {
                enough = middle;
            } else {
                tooShort = middle;
            }
        }
        return enough;
    }

    private static List<NumberedEvent> commandsOfFirstRound(List<NumberedEvent> events) {
        List<NumberedEvent> kept = new ArrayList<>();
        long lastNanos = 0;
        for (NumberedEvent event : events.stream().takeWhile(event -> !event.event().last()).toList()) {
            if (At.plain(event.event()) instanceof Command || At.plain(event.event()) instanceof ScaleOut.Reserve) {
                kept.add(event);
                lastNanos = event.event().atNanos();
            }
        }
        kept.add(new NumberedEvent(NumberedEvent.ADDED, new At(lastNanos, new End())));
        return kept;
    }
}

package dev.heddle.harness.world.call;

import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The counters from which calls get their {@linkplain CallId#occurrence occurrences}. */
final class CallNumbers {
    /**
     * The break after which calls without a request are counted anew, so that their numbers do not grow with the
     * uptime. It is longer than a usual round trip, and shorter than the period of most polls. It is not a round
     * number, because jitter would decide the numbers of a poll with exactly this period.
     */
    private static final long BREAK_NANOS = TimeUnit.MILLISECONDS.toNanos(170);

    private final Map<Scope, Call> lastCalls = new HashMap<>();

    private record Scope(CallId.Route route, int request) {}

    /** Gives a call its occurrence. Calls must be passed in the order in which they were made. */
    void assign(Call call) {
        Call previous = lastCalls.put(new Scope(call.route(), call.cause().number()), call);
        call.number(previous != null && continues(call, previous) ? previous.occurrence() + 1 : 1);
    }

    private static boolean continues(Call call, Call previous) {
        if (call.cause() != ClientRequest.NONE) {
            return true;
        }
        return call.circumstances().latest() == previous.circumstances().latest()
                && call.step().nanos() - previous.step().nanos() < BREAK_NANOS;
    }

    void clear() {
        lastCalls.clear();
    }
}

package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.StepContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The application's line that last started work on each node. It locates calls that a library makes later. */
final class CallTriggers {
    /** The longest time that a library is assumed to take before it makes a call for the application. */
    private static final long TRIGGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time after a command in which all steps are searched for application code. */
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final StepContext context;
    private final Map<String, Trigger> triggers = new HashMap<>();
    private long requestNanos;

    private record Trigger(String location, long nanos) {}

    CallTriggers(StepContext context) {
        this.context = context;
    }

    void clear() {
        triggers.clear();
        requestNanos = 0;
    }

    void requested() {
        requestNanos = context.nowNanos();
    }

    void trace(Supplier<CallStack> stack) {
        // The actors of a library also run the application's code, such as HTTP routes, but mostly for requests.
        boolean mayBeApplication = context.ranApplication() || context.nowNanos() - requestNanos < REQUEST_NANOS;
        String line = mayBeApplication && context.running() != null ? stack.get().location() : "";
        if (!line.isEmpty()) {
            triggers.put(context.requireRunning().requireNode().name(), new Trigger(line, context.nowNanos()));
        }
    }

    String on(String node) {
        Trigger trigger = triggers.get(node);
        return trigger == null || context.nowNanos() - trigger.nanos > TRIGGER_NANOS ? "" : trigger.location;
    }
}

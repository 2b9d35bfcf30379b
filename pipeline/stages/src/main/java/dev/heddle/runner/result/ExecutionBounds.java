package dev.heddle.runner.result;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.support.text.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The limits of a search's executions. A bug that needs more than they allow is not found, so a pass states them. */
final class ExecutionBounds {
    private ExecutionBounds() {}

    /** Returns a phrase for each limit. */
    static List<String> of(SearchOptions options, Target target) {
        List<String> bounds = new ArrayList<>();
        bounds.add(length(options.run().limits(), options.settings()));
        if (target.recoveryMillis() > 0) {
            bounds.add(seconds(Duration.ofMillis(target.recoveryMillis())) + " to recover");
        }
        Timing timing = options.header().timing();
        if (timing.simulated()) {
            bounds.add(timing.latency().id() + " latencies");
        }
        for (FaultKind fault : Faults.with(options.settings().faults())) {
            fault.bound(target.preferences().maxClockSkew())
                    .ifPresent(largest -> bounds.add(fault.id() + " up to " + seconds(largest)));
        }
        return bounds;
    }

    private static String length(Limits limits, FuzzSettings settings) {
        String length = limits.timed() ? Form.seconds(limits.nanos())
                : Quantity.of(limits.deliveries(), "delivery", "deliveries");
        String commands = settings.sendsCommands() ? " and " + Quantity.of(settings.maxCommands(), "command") : "";
        String unit = limits.rounds() == 1 ? " per execution" : " in each of " + limits.rounds() + " rounds";
        String overtime = limits.extensible() ? ", or more for slow timers" : "";
        return "up to " + length + commands + unit + overtime;
    }

    private static String seconds(Duration time) {
        return Form.seconds(time.toNanos());
    }
}

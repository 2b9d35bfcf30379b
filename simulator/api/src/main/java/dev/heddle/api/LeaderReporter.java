package dev.heddle.api;

import dev.heddle.harness.world.error.HookError;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The way in which any system names its leader, so that faults aim at it.
 *
 * <pre>{@code
 * var leader = new LeaderReporter();
 * return Scenario.processes(3, i -> {
 *     Server server = Server.start("n" + i);
 *     leader.leadsWhile(server::isLeader);
 * }).uses(leader);
 * }</pre>
 */
public final class LeaderReporter implements Service.Embedded<Map<String, BooleanSupplier>> {
    private final Map<String, BooleanSupplier> conditions = new LinkedHashMap<>();
    private @Nullable ServiceContext context;

    /**
     * Reports that the calling node leads whenever a condition holds, until it crashes. Heddle tests the condition
     * between steps, so it must not wait, not even for a lock.
     */
    public void leadsWhile(BooleanSupplier condition) {
        if (context == null) {
            throw HookError.wrong("the LeaderReporter", "is not part of the scenario; add it with uses(…)");
        }
        String node = context.callingNode();
        conditions.put(node, Objects.requireNonNull(condition, "condition"));
        context.onCrash(() -> conditions.remove(node));
    }

    @Override
    public void start(ServiceContext started) {
        context = started;
        conditions.clear();
    }

    /** Returns the conditions by the names of their nodes. */
    @Override
    public Map<String, BooleanSupplier> state() {
        return conditions;
    }

    @Override
    public String toString() {
        return "leader";
    }
}

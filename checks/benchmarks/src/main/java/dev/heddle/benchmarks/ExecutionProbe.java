package dev.heddle.benchmarks;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.strategy.RandomStrategy;
import dev.heddle.harness.support.random.NodeRandom;
import java.util.List;
import java.util.Map;

/**
 * A probe that runs executions like a single-worker search: it records events and checks all invariants after each
 * delivery.
 */
final class ExecutionProbe implements RateProbe, AutoCloseable {
    private static final long SEED = 1;

    private final Coordinator coordinator;
    private final FuzzSettings settings;
    private final Unit unit;
    private long next;
    private long steps;

    /** The unit of work. Events are deliveries, commands and faults. */
    enum Unit {
        EXECUTIONS, DELIVERIES, EVENTS
    }

    ExecutionProbe(Target target, RunOptions options, Unit unit) {
        coordinator = new Coordinator(target, target.invariants(), options);
        settings = settings(target);
        this.unit = unit;
    }

    /** Returns the default settings of a search. */
    static FuzzSettings settings(Target target) {
        return new FuzzSettings(target.workload(), target.clients(), -1, target.faults(), Map.of());
    }

    @Override
    public long work(long nanos) {
        return RateProbe.repeat(nanos, this::one);
    }

    /** Runs one execution and returns the units of work completed. */
    long one() {
        NumberedExecution execution = new NumberedExecution(SEED, next++);
        steps = 0;
        if (coordinator.world().simulated()) {
            execution.run(coordinator, settings, (action, world) -> steps++);
        } else {
            coordinator.run(lastSeed(), new RandomStrategy(settings, execution.rng()), (action, world) -> steps++);
        }
        return switch (unit) {
            case EXECUTIONS -> 1;
            case DELIVERIES -> coordinator.world().deliveries();
            case EVENTS -> steps;
        };
    }

    /** Returns the target's seed in the last execution. */
    long lastSeed() {
        return NodeRandom.seedOfExecution(SEED, next - 1);
    }

    /** Returns the events of the last execution. */
    List<Event> lastEvents() {
        return coordinator.world().history().events();
    }

    @Override
    public void close() {
        coordinator.close();
    }
}

package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.OperatorAction;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.Sever;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A strategy that runs several rounds of commands and faults in one execution in simulated time, to amortize an
 * expensive startup.
 *
 * <p>Each round has its own strategy, which ends with a recovery phase. The next round begins when the properties hold,
 * but not before the recovery time has passed, because the properties can hold while the system is still recovering.
 */
final class WithRounds implements Strategy {
    /** The time allowed for the last probes and queries of a recovery phase to arrive. */
    private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Limits limits;
    private final long recoveryNanos;
    private final FuzzSettings settings;
    private final BiFunction<Integer, FuzzSettings, Strategy> strategies;
    private int round;
    private Strategy current;
    private long recoveredNanos;
    private Optional<Intermission> intermission = Optional.empty();

    /** The wait for the next round. If its last delivery comes before its end, the execution ends instead. */
    private record Intermission(long endNanos, long lastDelivery) {}

    /**
     * @param recovery the shortest time without faults between two rounds
     * @param strategies creates a round's strategy from its 0-based number and its settings
     */
    WithRounds(Limits limits, Duration recovery, FuzzSettings settings,
            BiFunction<Integer, FuzzSettings, Strategy> strategies) {
        this.limits = limits;
        this.settings = settings.workload() == Workload.NONE
                ? settings
                : settings.withWorkload(new ContinuedWorkload(settings.workload()));
        this.strategies = strategies;
        recoveryNanos = recovery.toNanos();
        current = newStrategy();
    }

    /**
     * Creates the strategy for the current round. Only the last round severs links, because no later round could check
     * liveness.
     */
    private Strategy newStrategy() {
        return strategies.apply(round, settings.withFaults(kind -> isLast() || kind != Sever.KIND));
    }

    private boolean isLast() {
        return round == limits.rounds() - 1;
    }

    @Override
    public @Nullable Action choose(World world) {
        if (world.phases().isBetweenRounds()) {
            return betweenRounds(world.time(), world.deliveries());
        }
        Action action = current.choose(world);
        if (!isLast() && action instanceof Intervention timed && timed.action() instanceof BeginRecovery) {
            world.operator().continueAfterRecovery();
            recoveredNanos = timed.nanos() + recoveryNanos;
        }
        return action;
    }

    private @Nullable Action betweenRounds(SimulatedTime time, long deliveries) {
        if (intermission.isEmpty()) {
            intermission = Optional.of(planIntermission(time.nowNanos(), deliveries));
        }
        long at = Math.max(intermission.get().endNanos(), time.nowNanos());
        if (time.nextNanos() <= at) {
            return deliveries < intermission.get().lastDelivery() ? time.next() : null;
        }
        intermission = Optional.empty();
        round++;
        current = newStrategy();
        return new Intervention(at - World.EPOCH_NANOS, new NextRound());
    }

    private Intermission planIntermission(long nowNanos, long deliveries) {
        long earliest = Math.max(recoveredNanos, nowNanos - World.EPOCH_NANOS) + MARGIN_NANOS;
        long endNanos = World.EPOCH_NANOS + SimulatedTime.roundest(earliest, earliest + MARGIN_NANOS);
        long maxDeliveries = Math.max(limits.deliveries(), Limits.ofTime(Duration.ofNanos(recoveryNanos)).deliveries());
        return new Intermission(endNanos, deliveries + maxDeliveries);
    }

    /** A workload that counts its commands over all rounds, so that their numbers are unique. */
    private static final class ContinuedWorkload implements Workload {
        private final Workload workload;
        private int issued;

        ContinuedWorkload(Workload workload) {
            this.workload = workload;
        }

        @Override
        public @Nullable Draw next(int countInRound, Rng rng) {
            Draw command = workload.next(issued, rng);
            if (command != null) {
                issued++;
            }
            return command;
        }

        @Override
        public boolean addresses(String node) {
            return workload.addresses(node);
        }

        @Override
        public boolean serves(String reply) {
            return workload.serves(reply);
        }

        @Override
        public boolean drivesLibrary() {
            return workload.drivesLibrary();
        }

        @Override
        public boolean isEndless() {
            return workload.isEndless();
        }

        @Override
        public List<OperatorAction> actions() {
            return workload.actions();
        }
    }
}

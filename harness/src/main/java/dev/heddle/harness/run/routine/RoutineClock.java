package dev.heddle.harness.run.routine;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The time of a routine. It can be ahead of the world's, which advances only with a step. */
public final class RoutineClock {
    /** The deliveries after which a wait is given up, because the system is too busy for time to pass. */
    private static final long MAX_DELIVERIES_PER_WAIT = 300_000;

    private final World world;
    private final long maxDeliveriesPerWait;
    private long waitedUntilNanos;
    private boolean gaveUp;

    public RoutineClock(World world) {
        this(world, MAX_DELIVERIES_PER_WAIT);
    }

    public RoutineClock(World world, long maxDeliveriesPerWait) {
        this.world = world;
        this.maxDeliveriesPerWait = maxDeliveriesPerWait;
    }

    public long nowNanos() {
        return Math.max(waitedUntilNanos, world.nowNanos());
    }

    /** Returns true if some wait was cut short. */
    public boolean hasGivenUp() {
        return gaveUp;
    }

    /** Returns a routine that takes an action at the routine's time. */
    public Routine perform(Supplier<Action> action) {
        return Routine.once(() -> at(action.get()));
    }

    /**
     * Returns a routine that injects a fault if it is possible by then, and lets some time pass after it.
     *
     * @param move the name by which users set the fault's weight
     */
    public Routine inject(String move, ExternalAction fault, Duration pause) {
        return Routine.later(() -> {
            if (!fault.possible(world)) {
                return Routine.NOTHING;
            }
            world.history().choseFault(move);
            return Routine.of(perform(() -> fault), pause(pause));
        });
    }

    /** Returns a routine that begins the recovery phase, unless the system has not started or has been too busy. */
    public Routine beginRecovery(int millis) {
        return Routine.later(() -> world.phases().isReady() && !gaveUp
                ? perform(() -> new BeginRecovery(Math.max(1, millis))) : Routine.NOTHING);
    }

    /** Like {@link #perform}, for an action that may turn out to be impossible or needless. */
    public Routine performIfPresent(Supplier<Optional<? extends Action>> action) {
        return Routine.once(() -> action.get().map(this::at).orElse(null));
    }

    private Action at(Action action) {
        return new Intervention(nowNanos() - World.EPOCH_NANOS, action);
    }

    /** Returns a routine that lets the system run for some time. */
    public Routine pause(Duration time) {
        return await(() -> false, time);
    }

    /** Returns a routine that lets the system run until a condition holds, but not for longer than the limit. */
    public Routine await(BooleanSupplier condition, Duration limit) {
        return Routine.later(() -> awaitUntil(condition, nowNanos() + limit.toNanos()));
    }

    public Routine pauseUntil(long nanos) {
        return Routine.later(() -> awaitUntil(() -> false, nanos));
    }

    private Routine awaitUntil(BooleanSupplier condition, long limitNanos) {
        long lastDelivery = world.deliveries() + maxDeliveriesPerWait;
        return () -> {
            gaveUp |= world.deliveries() > lastDelivery;
            if (gaveUp || condition.getAsBoolean()) {
                return null;
            }
            if (world.time().nextNanos() <= limitNanos) {
                return world.time().next();
            }
            waitedUntilNanos = Math.max(waitedUntilNanos, limitNanos);
            return null;
        };
    }
}

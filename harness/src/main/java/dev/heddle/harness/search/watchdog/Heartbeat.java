package dev.heddle.harness.search.watchdog;

import dev.heddle.harness.run.Coordinator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The step counter that a watchdog reads. Reports {@link Watchdog#OPENING} until a coordinator is set. */
public final class Heartbeat implements LongSupplier {
    private volatile boolean opening = true;
    private volatile @Nullable Coordinator coordinator;

    /** Reports that a target is being opened, until the next coordinator is set. */
    public void opens() {
        opening = true;
    }

    /** Sets the coordinator whose steps are counted; may be null. */
    public void of(@Nullable Coordinator running) {
        coordinator = running;
        opening = false;
    }

    @Override
    public long getAsLong() {
        Coordinator own = coordinator;
        if (opening) {
            return Watchdog.OPENING;
        }
        return own == null ? 0 : own.heartbeat();
    }

    /** Returns the number of deliveries in the current execution, or 0 if there is none. */
    public long deliveries() {
        Coordinator own = coordinator;
        return own == null ? 0 : own.world().deliveries();
    }
}

package dev.heddle.harness.inject;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A kind of action that a random strategy can choose, such as delivering a message or crashing a node. Generates the
 * actions of this kind that are possible in a world.
 */
public abstract class Move {
    private final String name;
    private final double low;
    private final double high;

    /**
     * @param name the name by which users set its weight
     * @param low the lowest weight that is drawn for an execution; a delivery has weight 1
     * @param high the highest weight that is drawn
     */
    protected Move(String name, double low, double high) {
        this.name = name;
        this.low = low;
        this.high = high;
    }

    /** Returns the name by which users set the weight. */
    public final String name() {
        return name;
    }

    /** Draws the weight for one execution, relative to a delivery. */
    public final double drawWeight(Rng rng) {
        return low == high ? low : rng.nextLogUniform(low, high);
    }

    /** Returns the highest weight that is drawn. */
    public final double maxWeight() {
        return high;
    }

    /** Returns events that the minimizer may try to insert, because one such event can replace many others. */
    public List<Event> insertions(List<String> nodes) {
        return List.of();
    }

    /** Returns the actions that happen before the first node starts. */
    public List<Action> beforeBoot(World world, Rng rng) {
        return List.of();
    }

    /** Returns true if the move requires simulated time. */
    public boolean needsSimulatedTime() {
        return false;
    }

    /** Returns the number of actions that are possible now. It is called at every step, so it must be fast. */
    public abstract int count(World world);

    /**
     * Returns the i-th action, or null if it turns out not to be possible.
     *
     * @param rng draws the details that the index does not determine
     */
    public abstract @Nullable Action at(World world, int i, Rng rng);

    /**
     * Returns this move's fault for a node just before it receives a message or completes a call, or null if the move
     * has no such fault.
     */
    public @Nullable ExternalAction before(Pending call, Rng rng) {
        return null;
    }

    /** Returns further actions that happen simultaneously with {@code first}, a result of {@link #at}. */
    public List<Action> atOnce(World world, Action first, Rng rng) {
        return List.of();
    }

    /**
     * A {@link Move} that is enabled only while the system has other work to do. Otherwise, faults such as repeated
     * crashes could keep an idle system running forever.
     */
    public abstract static class WhileBusy extends Move {
        protected WhileBusy(String name, double low, double high) {
            super(name, low, high);
        }
    }

    /** A {@link Move} that ends a fault, for example by healing a link. */
    public abstract static class Repair extends Move {
        protected Repair(String name, double low, double high) {
            super(name, low, high);
        }
    }
}

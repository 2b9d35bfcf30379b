package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The commands and faults that are planned for one round. Times are nanoseconds on the simulated clock. */
final class Agenda {

    private record Entry(long nanos, int serial, Supplier<List<? extends Action>> actions) {}

    private final World world;
    private final Queue<Entry> entries =
            new PriorityQueue<>(Comparator.comparingLong(Entry::nanos).thenComparingInt(Entry::serial));

    /** The remaining actions of the current entry, which all happen at {@link #groupNanos}. */
    private final Deque<Action> group = new ArrayDeque<>();
    private long groupNanos;
    private long endNanos;
    private int added;

    Agenda(World world, long endNanos) {
        this.world = world;
        this.endNanos = endNanos;
    }

    /** Returns the sum of a time and an offset in whole milliseconds, which are easier to read in a schedule. */
    static long later(long nanos, double offsetNanos) {
        return TimeUnit.MILLISECONDS.toNanos(TimeUnit.NANOSECONDS.toMillis(nanos + (long) offsetNanos));
    }

    /** Returns the time at which the round's commands and faults end, or {@link Long#MAX_VALUE}. */
    long endNanos() {
        return endNanos;
    }

    void endAt(long nanos) {
        endNanos = nanos;
    }

    /** Plans simultaneous actions. They are drawn only when they are due, so they can depend on the state then. */
    void add(long nanos, Supplier<List<? extends Action>> actions) {
        entries.add(new Entry(Math.max(nanos, world.nowNanos()), added++, actions));
    }

    /** Returns true if there is room for an action before the next step. */
    boolean hasRoom() {
        return group.isEmpty() && world.nowNanos() < world.time().nextNanos();
    }

    /** Plans actions just before the next step, unless an earlier action displaces that step; see {@link #hasRoom}. */
    void addBeforeNextStep(Supplier<List<? extends Action>> actions) {
        Pending step = world.time().next();
        add(SimulatedTime.roundest(world.nowNanos(), world.time().nextNanos()),
                () -> world.time().next() == step ? actions.get() : List.of());
    }

    /** Returns the planned action or the step that is due first, or null if there is neither. */
    @Nullable
    Action next() {
        // As in a replay, the steps that are due at the time of an intervention happen first.
        long limitNanos = Math.min(world.time().nextNanos(), endNanos);
        while (world.nowNanos() < limitNanos) {
            if (!group.isEmpty()) {
                Action action = group.remove();
                if (isPossible(action)) {
                    return new Intervention(Math.max(groupNanos, world.nowNanos()) - World.EPOCH_NANOS, action);
                }
                continue;
            }
            if (entries.isEmpty() || entries.element().nanos() >= limitNanos) {
                break;
            }
            Entry due = entries.remove();
            groupNanos = due.nanos();
            group.addAll(due.actions().get());
        }
        return world.time().next();
    }

    private boolean isPossible(Action action) {
        return !(action instanceof ExternalAction external) || external.possible(world);
    }
}

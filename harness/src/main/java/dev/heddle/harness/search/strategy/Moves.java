package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.run.MoveNames;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Arrival;
import dev.heddle.harness.world.delivery.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The non-fault moves: deliveries, timers and tasks. */
final class Moves {
    static final Move DELIVER = new Move(MoveNames.DELIVER, 1, 1) {
        @Override
        public int count(World world) {
            return world.udp() ? world.network().messageCount() : world.network().activeCount();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return world.udp() ? world.network().message(i) : world.network().active(i).get(0);
        }
    };
    static final Move TIMER = new Move(MoveNames.TIMER, 0.02, 0.5) {
        @Override
        public int count(World world) {
            return world.timerCount();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            Timer timer = world.timer(i);
            return world.mayExpire(timer) && rng.chance(Profile.OFTEN) ? new Arrival(timer) : timer;
        }
    };
    /** Runs a mailbox, a task or a thread. */
    static final Move TASK = new Move(MoveNames.TASK, 0.3, 3) {
        @Override
        public int count(World world) {
            return world.ready().size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return world.ready().get(i);
        }
    };
    /** In simulated time, runs the next due event instead of a command or fault. */
    static final Move NEXT = new Move(MoveNames.NEXT, 0.01, 1) {
        @Override
        public int count(World world) {
            return world.time().next() != null ? 1 : 0;
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            return world.time().next();
        }
    };

    /** The moves that decide the order of deliveries. Unused in simulated time. */
    static final List<Move> ORDER = List.of(DELIVER, TIMER, TASK);

    private Moves() {}

    /** Returns true if the move applies to the world's timing model. */
    static boolean exists(Move move, World world) {
        return world.simulated() ? !ORDER.contains(move) : move != NEXT && !move.needsSimulatedTime();
    }

    /**
     * Returns {@code move.count(world)}. Calls through the constants can be inlined, which saves several virtual calls
     * in every step.
     */
    static int count(Move move, World world) {
        if (move == DELIVER) {
            return DELIVER.count(world);
        }
        if (move == TIMER) {
            return TIMER.count(world);
        }
        if (move == TASK) {
            return TASK.count(world);
        }
        if (move == NEXT) {
            return NEXT.count(world);
        }
        return move.count(world);
    }
}

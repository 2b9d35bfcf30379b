package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Arrival;
import dev.heddle.harness.delivery.Timer;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fault.Move;
import dev.heddle.harness.fault.NetworkFault;
import dev.heddle.harness.host.Impairment;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.workload.CommandMove;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.stream.Stream;

/** The non-fault moves: deliveries, timers and tasks. */
public final class Moves {
    static final Move DELIVER = new Move("deliver", 1, 1) {
        @Override
        public int count(World world) {
            return world.udp() ? world.network().messageCount() : world.channelCount();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return world.udp() ? world.network().message(i) : world.channel(i).get(0);
        }
    };
    static final Move TIMER = new Move("timer", 0.02, 0.5) {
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
    static final Move TASK = new Move("task", 0.3, 3) {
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
    static final Move NEXT = new Move("next", 0.01, 1) {
        @Override
        public int count(World world) {
            return world.time().next() != null ? 1 : 0;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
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
        return move == DELIVER ? DELIVER.count(world)
                : move == TIMER ? TIMER.count(world)
                        : move == TASK ? TASK.count(world)
                                : move == NEXT ? NEXT.count(world)
                                        : move.count(world);
    }

    /** Returns true if the move decides the order of deliveries, and so has no effect in simulated time. */
    public static boolean isOrder(String move) {
        return ORDER.stream().anyMatch(known -> known.name().equals(move));
    }

    /** Returns the names of all moves, fault moves last. */
    public static List<String> names() {
        return Stream.of(ORDER.stream().map(Move::name), Stream.of(NEXT.name(), CommandMove.NAME),
                NetworkFault.ORDINARY.stream().map(Impairment::id),
                Faults.ALL.stream().map(FaultKind::weightNames).flatMap(List::stream))
                .flatMap(names -> names).toList();
    }
}

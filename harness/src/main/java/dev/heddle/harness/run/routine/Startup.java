package dev.heddle.harness.run.routine;

import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.world.World;
import java.util.function.Supplier;

/** The start of all nodes, with which each planned execution begins. */
public final class Startup {
    private Startup() {}

    /** Returns a routine that starts the system, and then runs another one unless the start fails. */
    public static Routine followedBy(World world, RoutineClock clock, Supplier<Routine> next) {
        Routine boots = Routine.forEach(world.nodes(), node -> Routine.once(() -> new Boot(node.name())));
        return Routine.of(boots, awaitService(world, clock),
                Routine.later(() -> isServing(world) ? next.get() : Routine.NOTHING));
    }

    /** Returns a routine that waits until all processes serve, for at most the time of a startup. */
    public static Routine awaitService(World world, RoutineClock clock) {
        return clock.await(() -> isServing(world), TrialDurations.MAX_STARTUP);
    }

    private static boolean isServing(World world) {
        return world.phases().isReady() && world.isServing();
    }
}

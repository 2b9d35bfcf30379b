package dev.heddle.harness.run.routine;

import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The strategy of one execution that follows a routine. It has limits of its own, and no rounds. */
public final class RoutineStrategy implements Strategy.WithOwnLimits {
    private final Function<World, Routine> program;
    private Optional<Routine> routine = Optional.empty();

    /** @param program is called before the first step, as the execution's state does not exist earlier */
    public RoutineStrategy(Function<World, Routine> program) {
        this.program = program;
    }

    @Override
    public @Nullable Action choose(World world) {
        if (routine.isEmpty()) {
            routine = Optional.of(program.apply(world));
        }
        return routine.get().next();
    }
}

package dev.heddle.harness.fault;

import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.Action;
import dev.heddle.harness.world.Pending;
import dev.heddle.harness.world.Task;
import dev.heddle.harness.world.World;
import java.util.List;

/**
 * Failure of a call to an external service or a database. A service may have carried out the call; a database has
 * stored nothing. In schedules it is a {@link ThrowFault} during the task of the call.
 */
public final class ServiceFault {
    private static final Move MOVE = new Move("service", 0.01, 1) {
        @Override
        public int count(World world) {
            return world.ready().isEmpty() ? 0 : calls(world).size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return ThrowFault.attempt(calls(world).get(i));
        }
    };
    public static final FaultKind KIND = new FaultKind("service", List.of(), List.of(MOVE)).harsh();

    private ServiceFault() {}

    /** Returns the calls that can end now. In simulated time, that is at most the call that is due next. */
    private static List<Pending> calls(World world) {
        return world.ready().stream()
                .filter(ready -> ready instanceof Task task && task.isServiceExchange())
                .filter(world.model()::allows)
                .toList();
    }
}

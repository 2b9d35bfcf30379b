package dev.heddle.harness.fault;

import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.Action;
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
            int count = 0;
            for (int i = 0; i < world.tasks().size(); i++) {
                count += world.tasks().get(i).isServiceExchange() ? 1 : 0;
            }
            return count;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            List<Task> answers = world.tasks().stream().filter(Task::isServiceExchange).toList();
            return new ThrowFault.Attempt(answers.get(i));
        }
    };
    public static final FaultKind KIND = new FaultKind("service", List.of(), List.of(MOVE)).harsh();

    private ServiceFault() {}
}

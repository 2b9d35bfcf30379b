package dev.heddle.examples.bugs;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import java.util.List;

/** An invariant that is violated if any actor, supervised or not, throws an exception of the given type. */
record Never(Class<? extends Throwable> type) implements Invariant {
    @Override
    public String id() {
        return "never-" + type.getSimpleName();
    }

    @Override
    public Monitor newMonitor() {
        return (cluster, acted) -> {
            Failure failure = cluster.failure();
            return failure == null || !type.isInstance(failure.cause())
                    ? null
                    : Violation.of(
                            id(), List.of(cluster.name(failure.node())), Clause.value(failure.cause().getMessage()));
        };
    }
}

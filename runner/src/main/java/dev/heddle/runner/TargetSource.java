package dev.heddle.runner;

import dev.heddle.harness.run.TargetFactory;
import java.util.Optional;

/** A source of factories for one target. Owns their class loaders. By default, workers share one factory. */
public interface TargetSource extends AutoCloseable {
    /** Returns the factory to inspect. */
    TargetFactory factory();

    /** Returns a factory that shares no state with those of other workers, not even static fields if possible. */
    default TargetFactory another() {
        return factory();
    }

    /** Returns a remark on the libraries under test, if the user should know something about them. */
    default Optional<String> remark() {
        return Optional.empty();
    }

    @Override
    default void close() {}
}

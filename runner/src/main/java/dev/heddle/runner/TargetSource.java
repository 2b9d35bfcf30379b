package dev.heddle.runner;

import dev.heddle.harness.run.TargetFactory;

/** A source of factories for one target. Owns their class loaders. By default, workers share one factory. */
public interface TargetSource extends AutoCloseable {
    /** Returns the factory to inspect. */
    TargetFactory factory();

    /** Returns a factory that shares no state with those of other workers, not even static fields if possible. */
    default TargetFactory another() {
        return factory();
    }

    @Override
    default void close() {}
}

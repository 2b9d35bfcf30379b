package dev.heddle.runner;

import dev.heddle.harness.run.TargetFactory;
import java.util.List;
import java.util.Optional;

/** A source of factories for one target. Owns their class loaders. By default, workers share one factory. */
public interface TargetSource extends AutoCloseable {
    /** Returns a factory for inspection, and for replays while no workers are starting. */
    TargetFactory factory();

    /** Returns the factory that the calling thread uses for its lifetime. */
    default TargetFactory forWorker() {
        return factory();
    }

    /** Returns the extensions that search, minimize and explain the target. */
    default List<RunExtension> extensions() {
        return List.of();
    }

    /** Returns a note for the user about the libraries under test, if one is needed. */
    default Optional<String> remark() {
        return Optional.empty();
    }

    @Override
    default void close() {}
}

package dev.heddle.runner;

import dev.heddle.harness.run.TargetFactory;

/** A source of factories for one target. Owns their class loaders. */
public interface TargetSource extends AutoCloseable {
    /** Returns a source of one shared factory, which has no class loaders to close. */
    static TargetSource of(TargetFactory factory) {
        return new TargetSource() {
            @Override
            public TargetFactory factory() {
                return factory;
            }

            @Override
            public TargetFactory another() {
                return factory;
            }

            @Override
            public void close() {
                // There is nothing to close.
            }
        };
    }

    /** Returns the factory to inspect. */
    TargetFactory factory();

    /** Returns a factory that shares no state with those of other workers, not even static fields if possible. */
    TargetFactory another();

    @Override
    void close();
}

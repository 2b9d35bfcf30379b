package dev.heddle.api;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * A stand-in for an external service, such as a database or an HTTP client. All nodes share it, and it survives their
 * crashes. Created by {@link Scenario#standIn}.
 *
 * @param <T> the interface through which actors call the service
 */
public final class StandIn<T> {
    /** The stand-ins that the running scenario method has created, or null outside of such a method. */
    static final ThreadLocal<List<StandIn<?>>> CREATED = new ThreadLocal<>();

    private final Class<T> type;
    private final Supplier<? extends T> factory;
    private T instance;

    StandIn(Class<T> type, Supplier<? extends T> factory) {
        if (!type.isInterface()) {
            throw new IllegalArgumentException("a stand-in needs an interface, and " + type.getName()
                    + " is a class; put an interface between the actors and the service");
        }
        this.type = type;
        this.factory = Objects.requireNonNull(factory, "factory");
        if (CREATED.get() != null) {
            CREATED.get().add(this);
        }
    }

    public Class<T> type() {
        return type;
    }

    /** Returns the stand-in of the current execution. */
    public T instance() {
        if (instance == null) {
            instance = Objects.requireNonNull(factory.get(), "the stand-in for " + type.getSimpleName());
        }
        return instance;
    }

    /** Forgets the state of an execution. */
    public void reset() {
        instance = null;
    }
}

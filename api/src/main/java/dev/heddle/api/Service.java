package dev.heddle.api;

import java.util.List;

/**
 * A simulated service outside of the nodes, such as a database or a payment provider. All nodes share it, and it
 * survives their crashes. Add it to a scenario with {@link Scenario#uses}.
 *
 * <p>The package {@code dev.heddle.api.service} has services for HTTP and SQL. They are built on this interface, and so
 * is {@link StandIn}.
 *
 * @param <S> the state that properties read with {@link States#of(Service)}
 */
public interface Service<S> {

    /** Begins an execution: creates a new state, and lets the nodes reach the service. */
    void start(ServiceContext context);

    /** Returns the state in the current execution. */
    S state();

    /** Returns the {@linkplain Scenario#server servers} that the service consists of; none by default. */
    default List<ProcessSpec> servers() {
        return List.of();
    }
}

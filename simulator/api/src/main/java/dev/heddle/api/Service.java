package dev.heddle.api;

import java.net.InetSocketAddress;
import java.util.List;

/**
 * A service outside of the application, such as a database or a payment provider. All nodes share it, and its state
 * survives crashes. Add it to a scenario with {@link ProcessScenario#uses}.
 *
 * <p>{@code HttpService}, {@code H2Database}, {@code Postgres}, {@code Kafka} and {@link Fake} implement it.
 *
 * @param <S> the state that properties read with {@link States#of(Service)}
 */
public interface Service<S> {
    /** A service without servers, which nodes call through Java methods. Both actors and processes can use it. */
    interface Embedded<S> extends Service<S> {}

    /** Starts an execution: creates a new state, and lets the nodes reach the service. */
    void start(ServiceContext context);

    /** Returns the state in the current execution. */
    S state();

    /** Returns the speed of the service; unlimited by default. */
    @Experimental
    default Capacity capacity() {
        return Capacity.UNLIMITED;
    }

    /** Returns the {@linkplain Scenario#server servers} that the service consists of; none by default. */
    default List<ProcessSpec> servers() {
        return List.of();
    }

    /**
     * Describes the node of a service, for {@link #servers}. It is a server with the scenario's classpath, and is
     * named after its host. Each write on its connections is a call that {@link Fault#SERVICE} and {@link
     * Fault#SLOW_SERVICE} can affect.
     *
     * @param host the host that the application connects to: a name, {@code localhost} or an IPv4 address
     * @param main serves the port, for example with a {@code ServerSocket}; it runs again after each crash
     */
    @Experimental
    static ProcessSpec node(String host, int port, ApplicationMain main) {
        String name = host.matches("localhost|[^A-Za-z].*") ? "server-" + port : host.replaceFirst("\\..*", "");
        return Scenario.process(name, arguments -> main.run()).with(settings -> {
            settings.server = true;
            settings.service = InetSocketAddress.createUnresolved(host, port);
        });
    }
}

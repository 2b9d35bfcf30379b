package dev.heddle.akka.runtime;

import dev.heddle.jvm.SimulatedThread;
import java.util.Set;

/** The extensions of Akka that reach beyond the simulated nodes. */
public final class Extensions {
    private static final Set<String> SOCKETS =
            Set.of("akka.io.Dns$", "akka.io.Tcp$", "akka.io.Udp$", "akka.io.UdpConnected$");

    private Extensions() {}

    /**
     * Refuses an extension that cannot be simulated, while the stack still shows its caller.
     *
     * @param shared true if several nodes share the actor system, so that its sockets would belong to none of them
     */
    public static void requireSupported(Object id, boolean shared) {
        if (shared && SOCKETS.contains(id.getClass().getName())) {
            throw SimulatedThread.current().refuse(
                    "used TCP, UDP or DNS, but the nodes of this scenario share one actor system",
                    "create the scenario with Scenario.processes, where they are simulated");
        }
    }
}

package dev.heddle.akka.runtime;

import dev.heddle.jvm.SimulatedThread;
import java.util.Set;

/** The extensions of Akka that reach beyond the simulated nodes. */
public final class Extensions {
    private static final Set<String> UDP = Set.of("akka.io.Udp$", "akka.io.UdpConnected$");
    private static final Set<String> TCP = Set.of("akka.io.Dns$", "akka.io.Tcp$");

    private Extensions() {}

    /**
     * Refuses an extension that cannot be simulated, while the stack still shows its caller.
     *
     * @param shared true if several nodes share the actor system, so that its sockets would belong to none of them
     */
    public static void requireSupported(Object id, boolean shared) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && UDP.contains(id.getClass().getName())) {
            throw thread.refuse("used UDP sockets, which Heddle does not simulate",
                    "put the connection behind an interface, and give the actors an implementation that answers from"
                            + " memory");
        } else if (shared && TCP.contains(id.getClass().getName())) {
            throw thread.refuse("used TCP or DNS, but the nodes of this scenario share one actor system",
                    "create the scenario with Scenario.processes, where TCP is simulated");
        }
    }
}

package dev.heddle.akka.runtime;

import dev.heddle.jvm.SimulatedThread;
import java.util.Map;

/** The extensions of Akka that reach beyond the simulated nodes. */
public final class Extensions {
    /** The resource that each extension uses, by the class name of the extension's id. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "akka.io.Dns$", "the DNS of the machine",
            "akka.io.Tcp$", "TCP sockets",
            "akka.io.Udp$", "UDP sockets",
            "akka.io.UdpConnected$", "UDP sockets");

    private Extensions() {}

    /** Refuses an extension that cannot be simulated, while the stack still shows who needs it. */
    public static void requireSupported(Object id) {
        String use = UNSUPPORTED.get(id.getClass().getName());
        if (use != null && SimulatedThread.current() != null) {
            throw SimulatedThread.current().refuse("used " + use + ", which Heddle does not simulate",
                    "put the connection behind an interface, and give the actors an implementation that answers from"
                            + " memory");
        }
    }
}

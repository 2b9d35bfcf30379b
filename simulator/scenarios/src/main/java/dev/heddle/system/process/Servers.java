package dev.heddle.system.process;

import dev.heddle.api.ProcessSpec;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.net.TcpNetwork;
import dev.heddle.system.definition.Definition;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The servers of a system. As in a real deployment, they are running before the application starts for the first time.
 */
final class Servers {
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Definition scenario;
    private final List<Node> nodes;
    private final Port port;
    private final TcpNetwork tcp;
    /** The servers that have not yet become ready in this execution. */
    private final List<Node> starting = new ArrayList<>();

    Servers(Definition scenario, List<Node> nodes, Port port, TcpNetwork tcp) {
        this.scenario = scenario;
        this.nodes = nodes;
        this.port = port;
        this.tcp = tcp;
        nodes.stream().filter(node -> scenario.process(node.index()).server).forEach(Node::markAsServer);
        nodes.stream().filter(node -> scenario.process(node.index()).service != null)
                .forEach(Node::markAsService);
        nodes.stream().filter(node -> scenario.process(node.index()).client != null)
                .forEach(Node::markAsClient);
        reset();
    }

    void reset() {
        starting.clear();
        nodes.stream().filter(node -> node.isServer() && !node.isClient()).forEach(starting::add);
    }

    /** Returns true once every server has become ready. */
    boolean areReady() {
        starting.removeIf(this::isReady);
        return starting.isEmpty();
    }

    private boolean isReady(Node server) {
        ProcessSpec.Settings.Companion companion = scenario.process(server.index()).companion;
        return server.up() && (companion == null ? !tcp.portsOf(server).isEmpty() : companion.isReady());
    }

    /** Starts a server immediately, and any other process when all servers are ready. */
    void whenReadyFor(ProcessHost host, Runnable start) {
        if (host.process().node().isServer() || areReady()) {
            start.run();
        } else if (port.nowNanos() - World.EPOCH_NANOS > PATIENCE_NANOS
                && !port.excuses().isAffected(starting.get(0))) {
            throw notAccepting(starting.get(0));
        } else {
            host.later(TimerKind.MAIN.label(), POLL_NANOS, () -> whenReadyFor(host, start));
        }
    }

    private static HookError notAccepting(Node server) {
        String symptom = "is still not accepting clients after two minutes";
        String output = "";
        if (server.handle() instanceof ProcessHost host) {
            new StartDiagnosis(host).report(symptom);
            output = host.output.lastLines("; ");
        }
        return HookError.wrong("the server " + server, symptom + "; check its arguments and files" + output);
    }
}

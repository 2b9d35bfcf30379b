package dev.heddle.akka.process;

import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.Nobody$;
import akka.remote.RemoteActorRefProvider;
import dev.heddle.akka.persistence.Database;
import dev.heddle.akka.runtime.StaticCounters;
import dev.heddle.akka.scenario.DefinedScenario;
import dev.heddle.akka.scenario.ScenarioSystem;
import dev.heddle.akka.timer.EnvironmentTimer;
import dev.heddle.api.Definition;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.NodeProcess;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;

/** A cluster under test. Each node is a process that runs the application's start-up code. */
public final class ProcessSystem extends ScenarioSystem {
    /**
     * The longest time that a JVM needs to reach the main method. Each start draws its own time, so that the periodic
     * timers of different nodes do not fire at the same moment.
     */
    private static final int MAX_START_MILLIS = 1_000;

    private final Database database = new Database();
    private final List<Machine> machines = new ArrayList<>();
    /** The running process of each node, or null. */
    private final List<NodeHost> hosts = new ArrayList<>();
    private final Orchestrator orchestrator;
    private final NodeHost.Environment environment = new ClusterEnvironment();

    public ProcessSystem(DefinedScenario scenario, World world) {
        super(scenario, world);
        if (!world.simulated() || world.udp()) {
            throw HookError.wrong("the scenario", "is a cluster, which needs simulated time and the"
                    + " fifo network; remove --timing and --network");
        }
        if (scenario.loader().getResource("akka.cluster.Cluster".replace('.', '/') + ".class") == null) {
            throw HookError.wrong("the scenario", "is a cluster, but the class path has no akka.cluster.Cluster;"
                    + " add the module cluster-typed, with its dependencies");
        }
        orchestrator = new Orchestrator(world, hosts);
        NodeAddresses addresses = new NodeAddresses(world.nodes());
        for (Node node : world.nodes()) {
            machines.add(new Machine(node, addresses, scenario.config()));
            hosts.add(null);
        }
        observe(StaticCounters::reset);
    }

    @Override
    public void start(Node node) {
        long seed = world.port().random().nextLong();
        SimulatedProcess process = jvm.start(node, newStatics(() -> seed, false));
        NodeHost host = new NodeHost(machines.get(node.index()), process, environment);
        MainThread main = new MainThread(host, definition.application(), () -> orchestrator.restart(node));
        hosts.set(node.index(), host);
        node.handle((NodeProcess) () -> orchestrator.shutDown(host));
        process.onExit((status, orderly) -> {
            main.exits(status);
            if (orderly) {
                orchestrator.shutDown(host);
            } else {
                orchestrator.restartAtOnce(node);
            }
        });
        jvm.becomesConcurrent();
        long micros = world.size() == 1 ? 0 : Math.floorMod(seed, MAX_START_MILLIS * 1_000);
        world.port().arm(new EnvironmentTimer(node, "main", world.nowNanos() + micros * 1_000, main::start));
    }

    @Override
    public void stop(Node node) {
        hosts.set(node.index(), null).database().crashed(node);
    }

    @Override
    protected Message message(Endpoint client, Node node, String text, int operation) {
        // Parse the text now, so that an invalid command is refused even if the node is down.
        contents(text, Nobody$.MODULE$);
        return new CommandMessage(client, node.endpoint(), text,
                arrived -> hosts.get(node.index()).reception.accept(arrived, ref -> contents(text, ref)));
    }

    @Override
    public NodeView view(Node node) {
        NodeHost host = hosts.get(node.index());
        return host == null || host.system() == null ? null : host.view();
    }

    @Override
    public boolean isInHandler(Node node, Object state) {
        return hosts.get(node.index()).isInHandler(state);
    }

    @Override
    public boolean terminated(Node node) {
        ActorSystem system = hosts.get(node.index()).system();
        return system != null && system.whenTerminated().isCompleted();
    }

    @Override
    public void reset() {
        definition.resetStandIns();
        database.clear();
        machines.forEach(machine -> machine.durableData.clear());
        jvm.reset(newStatics(world::seed, false));
        StaticCounters.reset();
    }

    /** Resets the simulated JVM. The nodes hold no other resources. */
    @Override
    public void close() {
        jvm.reset(newStatics(world::seed, false));
    }

    private final class ClusterEnvironment implements NodeHost.Environment {
        @Override
        public Definition definition() {
            return definition;
        }

        @Override
        public Database database() {
            return database;
        }

        @Override
        public NodeWire wire(Node node) {
            return hosts.get(node.index()) == null ? null : hosts.get(node.index()).wire;
        }

        @Override
        public void systemStarted(NodeHost host) {
            ActorSystemImpl system = host.system();
            system.registerOnTermination(() -> orchestrator.restart(host.machine.node));
            host.reception.connect(
                    new ClientRefs(host, system.provider(), world::client), (RemoteActorRefProvider) system.provider());
            if (definition.commandsGoToGuardian()) {
                host.reception.open(system.guardian(), false);
            }
            if (host.machine.seedNodes().isEmpty()) {
                orchestrator.discover(host);
            }
        }
    }
}

package dev.heddle.akka.process;

import akka.actor.ActorSystemImpl;
import dev.heddle.akka.cluster.RemotingSettings;
import dev.heddle.akka.persistence.Database;
import dev.heddle.akka.scenario.DefinedScenario;
import dev.heddle.akka.scenario.ScenarioSystem;
import dev.heddle.akka.service.ServiceCalls;
import dev.heddle.api.Definition;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Message;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.NodeProcess;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.EnvironmentTimer;
import dev.heddle.jvm.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import scala.concurrent.ExecutionContext;

import akka.actor.Nobody$;

/** A system under test in which each node is a process that runs the application's start-up code. */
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
    private NodeAddresses addresses;

    public ProcessSystem(DefinedScenario scenario, World world) {
        super(scenario, world);
        if (!world.simulated() || world.udp()) {
            throw HookError.wrong("the scenario", "has processes, which need simulated time and the"
                    + " fifo network; remove --timing and --network");
        }
        if (!definition.runsMain()
                && scenario.loader().getResource("akka.cluster.Cluster".replace('.', '/') + ".class") == null) {
            throw HookError.wrong("the scenario", "is a cluster, but the class path has no akka.cluster.Cluster;"
                    + " add the module cluster-typed, with its dependencies");
        }
        orchestrator = new Orchestrator(world, hosts);
        for (Node node : world.nodes()) {
            machines.add(new Machine(node, scenario.config(), scenario.loader()));
            hosts.add(null);
        }
        addresses = newAddresses();
    }

    private NodeAddresses newAddresses() {
        return new NodeAddresses(world.nodes(), definition.hasIdenticalNodes(), jvm.tcp());
    }

    @Override
    protected void startNode(Node node) {
        long seed = world.port().random().nextLong();
        SimulatedProcess process = jvm.start(node, newStatics(() -> seed, false));
        NodeHost host = new NodeHost(machines.get(node.index()), process, environment);
        process.runsOnOwnMachine(host.machine.files, definition.environment(node.name()));
        MainThread main = new MainThread(host, number -> {
            definition.properties(node.name()).forEach(System::setProperty);
            if (definition.runsMain()) {
                host.reception.open(null);
            }
            return definition.application().apply(number);
        }, () -> orchestrator.restart(node));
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
        process.onThreadEnd(() -> {
            if (host.hasEnded()) {
                orchestrator.restart(node);
            }
        });
        jvm.becomesConcurrent();
        long micros = world.size() == 1 ? 0 : Math.floorMod(seed, MAX_START_MILLIS * 1_000);
        world.port().arm(new EnvironmentTimer(node, "main", world.nowNanos() + micros * 1_000, main::start));
    }

    @Override
    protected void stopNode(Node node) {
        NodeHost host = hosts.set(node.index(), null);
        // There is no host if a service has failed to start.
        if (host != null) {
            host.database().crashed(node);
        }
    }

    @Override
    protected Message message(Endpoint client, Node node, String text, int operation) {
        // Parse the text now, so that an invalid command is refused even if the node is down.
        contents(text, Nobody$.MODULE$);
        String path = receiver(text);
        return new CommandMessage(client, node.endpoint(), text, arrived -> hosts.get(node.index()).reception
                .accept(new Reception.Command(arrived, path, ref -> contents(text, ref), world.nowNanos())));
    }

    @Override
    public NodeView view(Node node) {
        NodeHost host = hosts.get(node.index());
        return host == null || host.system() == null && host.isStarting() ? null : host.view();
    }

    @Override
    public boolean isInHandler(Node node, Object state) {
        return hosts.get(node.index()).isInHandler(state);
    }

    @Override
    public boolean terminated(Node node) {
        return hosts.get(node.index()).hasEnded();
    }

    @Override
    public void reset() {
        services.reset();
        addresses = newAddresses();
        database.clear();
        machines.forEach(Machine::reset);
        jvm.reset(newStatics(world::seed, false));
    }

    @Override
    public void close() {
        machines.forEach(Machine::reset);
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
        public ServiceCalls services() {
            return services;
        }

        @Override
        public NodeAddresses addresses() {
            return addresses;
        }

        @Override
        public void systemStarted(NodeHost host, ActorSystemImpl system) {
            system.whenTerminated().onComplete(result -> {
                if (host.hasEnded()) {
                    orchestrator.restart(host.machine.node);
                }
                return null;
            }, ExecutionContext.fromExecutor(Runnable::run));
            host.reception.connect(new ClientRefs(host, system.provider(), world::client));
            if (system == host.systems.clustered()
                    && new RemotingSettings(system.settings().config()).seedNodes().isEmpty()) {
                orchestrator.discover(host);
            }
        }
    }
}

package dev.heddle.system.process;

import dev.heddle.api.Client;
import dev.heddle.api.ProcessSpec;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.Stability;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadWaits;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.client.Sessions;
import dev.heddle.system.cluster.ClusterEnvironment;
import dev.heddle.system.defect.KnownDefects;
import dev.heddle.system.defect.UnformedCluster;
import dev.heddle.system.journal.Database;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.scenario.DefinedScenario;
import dev.heddle.system.scenario.ListClient;
import dev.heddle.system.scenario.ScenarioSystem;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** A system under test in which each node is a process that runs the application's start-up code. */
public final class ProcessSystem extends ScenarioSystem {
    /**
     * The maximum time that a JVM needs to reach the main method. Each start uses a new random delay, so that the
     * periodic timers of different nodes do not fire at the same moment.
     */
    private static final int MAX_START_MICROS = 1_000_000;

    /** The running process of each node, or null. */
    private final ProcessHost[] hosts;
    private final CommandRouter[] routers;
    private final List<NodeVersions> installations;
    private final IdentityHashMap<Installation, Deployment> deployments = new IdentityHashMap<>();
    private final Servers servers;
    private final UpgradeRemarks upgrades;
    private final StartRemarks starts;
    private ClusterEnvironment cluster;
    private Sessions sessions;

    /** The delay before each node's next process starts. */
    private final long[] pauseNanos;

    /** @param installations the classpaths of each node */
    public ProcessSystem(DefinedScenario scenario, World world, List<NodeVersions> installations) {
        super(scenario, world);
        if (!world.simulated() || world.udp()) {
            throw HookError.wrong("the scenario", "uses processes, which require simulated time and the"
                    + " fifo network; remove --timing and --network");
        }
        if (definition.spec.realRemoting) {
            world.port().turnOff(Replacement.REMOTING);
        }
        hosts = new ProcessHost[world.size()];
        routers = new CommandRouter[world.size()];
        pauseNanos = new long[world.size()];
        servers = new Servers(definition, world.nodes(), world.port(), jvm.tcp());
        starts = new StartRemarks(world.nodes());
        upgrades = new UpgradeRemarks(world.nodes(), world.port(), definition);
        world.log().onOutput(this::printed);
        world.log().onError(this::logged);
        world.log().onException(this::loggedException);
        this.installations = installations;
        cluster = new ClusterEnvironment(definition, world, jvm.tcp());
        sessions = newSessions();
        world.nodes().forEach(node -> node.host().markAsProcess());
        world.nodes().stream().filter(node -> installations.get(node.index()).old() != null)
                .forEach(node -> node.deploy(AppVersion.OLD));
        installations.stream().flatMap(node -> Stream.of(node.current(), node.old())).filter(Objects::nonNull)
                .forEach(installation -> deployments.computeIfAbsent(installation, key -> key.plugin().apply(world)));
    }

    private Sessions newSessions() {
        return new Sessions(definition.clientCommands(), applicationPorts(), world.port());
    }

    private ApplicationPorts applicationPorts() {
        return new ApplicationPorts(
                () -> Stream.of(hosts).filter(host -> host != null && !host.process().node().isServer()));
    }

    @Override
    protected void startNode(Node node) {
        long seed = world.port().random().nextLong();
        SimulatedProcess process = jvm.start(node, newStatics(() -> seed));
        ProcessSpec.Settings settings = definition.process(node.index());
        Installation installation = installations.get(node.index()).of(node.version());
        process.loadsFrom(installation.loader());
        process.runsAlone(settings.environment);
        settings.hosts.forEach(name -> jvm.tcp().hosts().name(node, name));
        if (node.isService()) {
            observe(() -> jvm.tcp().route(settings.service.getHostString(), settings.service.getPort(), node));
        }
        ProcessHost host = new ProcessHost(process, world, deployments.get(installation), cluster);
        hosts[node.index()] = host;
        routers[node.index()] = new CommandRouter(host, definition, sessions, applicationPorts());
        boolean runsProgram = settings.main == null || node.version() == AppVersion.OLD;
        MainThread main = new MainThread(
                host, routers[node.index()], definition, runsProgram ? installation.main() : settings.main);
        node.handle(host);
        upgrades.started(node);
        process.onExit((status, orderly) -> {
            main.onExit(status, orderly);
            if (orderly) {
                host.shutDown();
                process.shutdownHooks().blockExiting(SimulatedThread.current());
            } else {
                host.restartAfter(0);
                ThreadWaits.awaitEndOfProcess(SimulatedThread.current());
            }
        });
        jvm.becomesConcurrent();
        host.later(TimerKind.MAIN.label(), pauseNanos[node.index()] + startDelayNanos(node, seed),
                () -> servers.whenReadyFor(host, main::start));
    }

    private long startDelayNanos(Node node, long seed) {
        if (world.size() == 1 || node.isService() || node.isClient()) {
            return 0;
        }
        return TimeUnit.MICROSECONDS.toNanos(Math.floorMod(seed, MAX_START_MICROS));
    }

    private void printed(String text) {
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner != null && owner.node() != null && hosts[owner.node().index()] != null) {
            hosts[owner.node().index()].output.append(text);
        }
    }

    private void logged(String error) {
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner != null && owner.node() != null && hosts[owner.node().index()] != null
                && !SimulatedProcess.current().isContainer()) {
            hosts[owner.node().index()].health.logged(error);
            if (!owner.isOnServer()) {
                Unsimulated.run(() -> world.loggedExceptions().addError(owner.node(), error));
            }
        }
    }

    private void loggedException(String text) {
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner != null && owner.node() != null && owner.node().up() && !owner.isOnServer()) {
            Unsimulated.run(() -> world.loggedExceptions().add(owner.node(), text));
        }
    }

    @Override
    public Violation attribute(Violation violation) {
        return UnformedCluster.note(KnownDefects.attribute(violation, cluster.history()), cluster.history());
    }

    @Override
    public Optional<KnownDefect> excuse(Violation violation) {
        return KnownDefects.excuse(violation, cluster.history());
    }

    @Override
    public void executionEnded() {
        Stream.of(hosts).filter(Objects::nonNull).forEach(ProcessHost::judgeFailedMain);
        observe(() -> Stream.of(hosts).filter(Objects::nonNull).forEach(starts::add));
        starts.reportTo(world.port());
        observe(() -> Stream.of(hosts).filter(host -> host != null && host.process().node().isClient())
                .forEach(client -> sessions.reportLostAssertions(client.process())));
    }

    @Override
    protected void stopNode(Node node) {
        // There is no host if a service failed to start.
        if (hosts[node.index()] != null) {
            observe(() -> starts.add(hosts[node.index()]));
            hosts[node.index()].judgeFailedMain();
            hosts[node.index()].plugin.crashed();
            pauseNanos[node.index()] = hosts[node.index()].pauseBeforeNextNanos;
        }
        hosts[node.index()] = null;
        routers[node.index()] = null;
    }

    @Override
    protected Message message(Endpoint client, Node node, String text, int operation) {
        // Parse the text now, so that an invalid command is rejected even if the node is down.
        if (!node.isClient()) {
            contents(text, definition.clientCommands().nobody());
        }
        upgrades.commandSent();
        String path = receiver(text);
        Optional<ListClient.Request> call = attachment(ListClient.class).flatMap(list -> list.request(text, operation));
        Function<Client, Object> message = sender -> call.isPresent() ? call.get() : contents(text, sender);
        return new CommandMessage(client, node.endpoint(), text,
                arrived -> routers[node.index()].accept(new ArrivedCommand(arrived, path, message, world.nowNanos())));
    }

    @Override
    public NodeView view(Node node) {
        ProcessHost host = hosts[node.index()];
        if (host == null) {
            return null;
        }
        boolean hasNoStateYet = !host.plugin.isActive() && host.isStarting();
        return hasNoStateYet ? null : host.plugin.view();
    }

    @Override
    public boolean isInHandler(Node node, Object state) {
        return hosts[node.index()].plugin.isInHandler(state);
    }

    @Override
    public boolean hasStarted() {
        return servers.areReady();
    }

    @Override
    public Stability stability() {
        return cluster.stability(world.cluster());
    }

    @Override
    protected List<String> leadersOfPlatform() {
        return cluster.leaders(world.cluster());
    }

    @Override
    public boolean terminated(Node node) {
        return hosts[node.index()].hasEnded();
    }

    @Override
    public Database journal() {
        return cluster.database();
    }

    @Override
    public Optional<Object> deserialize(StoredObject.Serialized stored) {
        return Stream.of(hosts).filter(Objects::nonNull).flatMap(host -> host.plugin.deserialize(stored).stream())
                .findFirst();
    }

    @Override
    protected void resetNodes() {
        Arrays.fill(pauseNanos, 0);
        servers.reset();
        starts.clear();
        sessions = newSessions();
        cluster = new ClusterEnvironment(definition, world, jvm.tcp());
        close();
    }

    @Override
    public void close() {
        jvm.reset(newStatics(world::seed));
    }
}

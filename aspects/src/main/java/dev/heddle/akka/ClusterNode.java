package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.dispatch.Envelope;
import akka.remote.RemoteActorRefProvider;
import akka.remote.WireFormats.SerializedMessage;
import akka.remote.serialization.ActorRefResolveThreadLocalCache;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.akka.cluster.ClusterView;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.cluster.DowningDecision;
import dev.heddle.akka.cluster.SimulatedTransport;
import dev.heddle.akka.cluster.Wire;
import dev.heddle.akka.http.HttpServers;
import dev.heddle.akka.internal.Internals;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.world.HookError;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.NodeProcess;
import dev.heddle.harness.world.Port;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import scala.collection.immutable.Map.Map1;

/** A cluster node: a separate actor system, created by the application's start-up code. */
final class ClusterNode extends NodeSlot implements Wire {
    private static final int PORT = 2551;
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);
    /**
     * The maximum duration of start-up code. Each start draws its own duration, so that the periodic timers of
     * different nodes do not fire at the same moment.
     */
    private static final long MAX_START_UP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterSystem cluster;
    private final Port port;
    /** The application's configuration, from which {@link #config} is derived. */
    private Config given;
    private Config config;
    private ConfigResults configResults;
    private Address address;
    private SystemController controller;
    private ActorSystemImpl system;
    private SimulatedTransport transport;
    private ClientRefs clients;
    /** The actor that clients' commands go to. */
    private ActorRef entry;
    /** True if the scenario chose {@link #entry}; false if it defaults to the guardian. */
    private boolean hasEntry;
    /** The durable distributed data of the node, by store and key. They survive crashes. */
    private final Map<String, Map<String, SerializedMessage>> durableData = new HashMap<>();
    /** The actors that the application started with {@code systemActorOf}. */
    private final Set<ActorRef> started = new HashSet<>();
    /** The application's running actors, with their singleton or entity name, or an empty string. */
    private final Map<ActorCell, String> actors = new LinkedHashMap<>();
    /** The last decision of the split-brain resolver, or null. */
    private DowningDecision downing;
    private HttpServers http;

    ClusterNode(ClusterSystem cluster, Node node) {
        super(node);
        this.cluster = cluster;
        port = cluster.world.port();
    }

    /** Runs the application's start-up code, which creates an actor system. */
    void start() {
        long drawn = port.random().nextLong();
        begin(drawn);
        system = null;
        entry = null;
        downing = null;
        http = new HttpServers();
        NodeRegistry registry = new ClusterRegistry(cluster.definition, port, this);
        controller = new SystemController(port, registry, cluster.database, cluster.loader);
        node().handle((NodeProcess) () -> cluster.orchestrator.shutDown(this));
        controller.scheduler().delayTimers(Math.floorMod(drawn, MAX_START_UP_NANOS));
        Object started = cluster.runStartUp(controller, "the start of " + name(),
                () -> cluster.definition.application().apply(node().index() + 1));
        controller.scheduler().delayTimers(0);
        if (system == null) {
            throw HookError.wrong(
                    "the application on " + name(), "started no actor system; create one in its main method");
        }
        hasEntry = started instanceof akka.actor.typed.ActorRef<?> || started instanceof ActorRef;
        entry = started instanceof akka.actor.typed.ActorRef<?> typed ? Adapter.toClassic(typed)
                : started instanceof ActorRef classic ? classic : system.guardian();
    }

    /**
     * Returns the configuration of a new actor system: the application's, with the node's address.
     *
     * @param name the name of the actor system
     */
    Config config(Config applicationConfig, String name) {
        // Compare by value, because Akka creates an equal object at each start.
        if (!applicationConfig.equals(given)) {
            given = applicationConfig;
            config = cluster.config.withFallback(applicationConfig).resolve();
            cluster.assignAddresses(config.getConfig("akka").getStringList("cluster.seed-nodes"), name);
            config = ConfigFactory.parseString("akka { remote.artery.canonical { hostname = \""
                    + address.host().get() + "\", port = " + address.port().get() + " } }").withFallback(config);
            configResults = null;
        }
        return config;
    }

    /** Takes the address of the seed node with the same index or, if there is none, derives it from the name. */
    void assignAddress(List<String> seeds, String systemName) {
        String clusterName = seeds.isEmpty() ? systemName : AddressFromURIString.parse(seeds.get(0)).system();
        address = node().index() < seeds.size()
                ? AddressFromURIString.parse(seeds.get(node().index()))
                : new Address("akka", clusterName, name(), PORT);
    }

    /** Called when the application has created its actor system. */
    void created(ActorSystemImpl own) {
        if (system != null) {
            throw HookError.wrong(
                    "the application on " + name(), "started a second actor system; a node can have only one");
        }
        system = own;
        if (configResults == null) {
            // Keep the merged configuration, so that the next start need not merge the defaults again.
            config = own.settings().config();
            configResults = new ConfigResults(config);
        }
        controller.system(own);
        own.registerOnTermination(() -> cluster.orchestrator.restart(node()));
        clients = new ClientRefs(controller, own.provider(), cluster.world::client);
        ((RemoteActorRefProvider) own.provider()).local().registerExtraNames(new Map1<>("clients", clients));
        DroppedMessages.report(controller, own);
        if (config.getConfig("akka").getStringList("cluster.seed-nodes").isEmpty()) {
            cluster.orchestrator.discover(this);
        }
    }

    /**
     * Abandons the actor system, as the death of a process does. The objects of the last system stay until the next
     * start, because clients may still send commands to its address.
     */
    void crash() {
        controller.database().crashed(node());
        if (system != null && transport != null) {
            // This ThreadLocal would leak the actor system.
            ((ThreadLocal<?>) Internals.read(ActorRefResolveThreadLocalCache.apply(system), "current")).remove();
        }
        transport = null;
        actors.clear();
        started.clear();
    }

    HttpServers http() {
        return http;
    }

    ClientRefs clients() {
        return clients;
    }

    /** Returns true if the node belongs to a cluster. */
    boolean isMember() {
        return transport != null && Cluster.get(system).state().getMembers().iterator().hasNext();
    }

    /** Runs code as one step of this node. */
    void run(Runnable body) {
        controller.runStep(body);
    }

    /** Forgets the last execution. */
    void reset() {
        durableData.clear();
        system = null;
    }

    SystemController controller() {
        return controller;
    }

    ActorSystemImpl system() {
        return system;
    }

    ConfigResults configResults() {
        return configResults;
    }

    /** Records an actor that the application started with {@code systemActorOf}. */
    void started(ActorRef actor) {
        started.add(actor);
    }

    boolean hasStarted(ActorRef actor) {
        return started.contains(actor);
    }

    /**
     * Records an actor of the application.
     *
     * @param name the name of a singleton or an entity, of which the cluster should run only one; otherwise empty
     */
    void runs(ActorCell cell, String name) {
        actors.put(cell, name);
    }

    /** Records a decision of the split-brain resolver. */
    void recordDowning(String decision, List<Address> members) {
        downing = new DowningDecision(decision, members.stream().map(member -> nameAt(member.toString())).toList(),
                view().votingMembers());
    }

    /** Returns the state of the node. */
    ClusterView view() {
        actors.keySet().removeIf(ActorCell::isTerminated);
        List<String> unique = actors.values().stream().filter(name -> !name.isEmpty()).toList();
        return new ClusterView(system, other -> nameAt(other.toString()), unique, downing,
                () -> actors.keySet().stream()
                        .map(ActorCell::actor).filter(Objects::nonNull).map(TypedActors::instance).toList());
    }

    /** Returns the name of the node at an address, or of this node if the address has no host. */
    String nameAt(String uri) {
        return uri.contains("@") ? cluster.nameAt(uri) : name();
    }

    /** Creates the connection to the other nodes. Called while the actor system starts. */
    SimulatedTransport connect(Object starting, Object provider) {
        transport = new SimulatedTransport(
                (ExtendedActorSystem) starting, (RemoteActorRefProvider) provider, this);
        return transport;
    }

    SimulatedTransport transport() {
        return transport;
    }

    @Override
    void accept(Envelope envelope) {
        boolean request = HttpServers.isRequest(envelope.message());
        if (request && http.any()) {
            controller.runStep(() -> http.handle((String) envelope.message(), envelope.sender()));
        } else if (request && !hasEntry) {
            // The application does not listen yet, so the client tries again.
            port.arm(new EnvironmentTimer(
                    node(), "connection", port.nowNanos() + RECONNECT_NANOS, () -> accept(envelope)));
        } else if (entry != null) {
            controller.runStep(() -> entry.tell(envelope.message(), envelope.sender()));
        }
    }

    // ---- the network ----

    @Override
    public Address address() {
        return address;
    }

    @Override
    public SimulatedTransport at(Address other) {
        ClusterNode found = cluster.at(other);
        return found == null ? null : found.transport;
    }

    @Override
    public void send(
            SimulatedTransport to, Object message, boolean lossless, Consumer<SimulatedTransport> arrives) {
        ClusterNode receiver = cluster.at(to.defaultAddress());
        port.send(new RemoteMessage(endpoint(), receiver.endpoint(), message, controller.texts(), lossless,
                () -> receiver.receive(arrives)));
    }

    private void receive(Consumer<SimulatedTransport> arrived) {
        controller.runStep(() -> arrived.accept(transport));
    }

    @Override
    public Map<String, SerializedMessage> durableData(String store) {
        return durableData.computeIfAbsent(store, name -> new TreeMap<>());
    }

    @Override
    public void deliver(Object receiver, Runnable delivery) {
        controller.deliverAtOnce(node(), receiver, delivery);
    }

    @Override
    public void failed(Throwable cause) {
        port.failed(new Failure(node().index(), name(), cause));
    }
}

package dev.heddle.akka.process;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ActorIdentity;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.actor.DroppedMessages;
import dev.heddle.akka.actor.TypedActors;
import dev.heddle.akka.cluster.ClusterView;
import dev.heddle.akka.cluster.DowningDecision;
import dev.heddle.akka.cluster.MemberList;
import dev.heddle.akka.cluster.RemotingAdvice;
import dev.heddle.akka.cluster.SimulatedDurableStore;
import dev.heddle.akka.persistence.Database;
import dev.heddle.akka.scenario.ScenarioSystem;
import dev.heddle.akka.service.DatabaseAdvice;
import dev.heddle.akka.service.DatabaseCalls;
import dev.heddle.akka.service.ServiceCalls;
import dev.heddle.api.Definition;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.world.Node;
import dev.heddle.jvm.SimulatedProcess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** One process of a node, with the actor systems that the application creates in it. */
final class NodeHost extends ActorHost
        implements DatabaseAdvice.Host, RemotingAdvice.Host, SimulatedDurableStore.Host {
    private static final String TYPED_ACTOR = "akka.actor.typed.internal.adapter.ActorAdapter";
    private static final String SHARD = "akka.cluster.sharding.Shard";
    private static final String SINGLETON_MANAGER = "akka.cluster.singleton.ClusterSingletonManager";
    private static final String REPLICATOR = "akka.cluster.ddata.Replicator";
    private static final String WRAPPERS = "akka.pattern.";
    private static final String USER = "/user/";
    private static final String SYSTEM = "/system/";
    private static final String TEMP = "/temp/";

    final Machine machine;
    final SimulatedProcess process;
    final ActorSystems systems;
    final NodeWire wire;
    final Reception reception;
    private final NodeAddresses addresses;
    private final Environment environment;
    private final DatabaseCalls database;
    /** The actors that the application started with {@code systemActorOf}. */
    private final Set<ActorRef> started = new HashSet<>();
    /** The application's running actors. */
    private final List<Running> actors = new ArrayList<>();
    /** The last decision of the split-brain resolver, or null. */
    private DowningDecision downing;
    private boolean starting = true;
    /** True once the process has been asked to end. */
    boolean isSignaled;

    /** The world outside of a process. */
    interface Environment {
        Definition definition();

        Database database();

        ServiceCalls services();

        NodeAddresses addresses();

        /** Returns the wire of a node's running process, or null. */
        NodeWire wire(Node node);

        /** Called when the application has created an actor system. */
        void systemStarted(NodeHost host, ActorSystemImpl system);
    }

    /** @param unique the name of a singleton or an entity, of which the cluster should run only one; otherwise empty */
    private record Running(ActorIdentity actor, String unique) {}

    NodeHost(Machine machine, SimulatedProcess process, Environment environment) {
        super(process.jvm(), environment.definition().messageText(), environment.definition().corruptions());
        this.machine = machine;
        this.process = process;
        this.environment = environment;
        addresses = environment.addresses();
        systems = new ActorSystems(machine, addresses);
        wire = new NodeWire(process, addresses, texts(), environment::wire);
        reception = new Reception(this, process, systems, addresses);
        database = new DatabaseCalls(this, environment.database());
        process.attach(this);
    }

    /** Returns the host whose code is running, or null if that code does not belong to a cluster's node. */
    static NodeHost running() {
        return current() instanceof NodeHost host ? host : null;
    }

    /** Called when the application has created an actor system. */
    void created(ActorSystemImpl own) {
        systems.add(own);
        system(own);
        DroppedMessages.report(this, own);
        wire.systemStarted(own.provider().getDefaultAddress());
        environment.systemStarted(this, own);
    }

    String name() {
        return machine.node.name();
    }

    @Override
    public SimulatedProcess process(Node node) {
        return process;
    }

    @Override
    public DatabaseCalls database() {
        return database;
    }

    @Override
    public ServiceCalls services() {
        return environment.services();
    }

    @Override
    public Map<String, Object> durableData(String store) {
        return machine.durableData.computeIfAbsent(store, name -> new TreeMap<>());
    }

    @Override
    public Object connect(Object system, Object provider) {
        return environment.definition().usesRealRemoting()
                ? null
                : wire.connect((ExtendedActorSystem) system, provider);
    }

    @Override
    public Object transport(Object provider) {
        return wire.transport(provider);
    }

    @Override
    protected String responseText(Object message) {
        return ScenarioSystem.responseText(environment.definition().commands(), message);
    }

    /**
     * Returns true if the node has left its cluster, or was paused during its start, so that Akka's start-up timeouts
     * may expire. In both cases, failures are expected and lead to a restart.
     */
    @Override
    public boolean isStopping() {
        return starting && machine.node.wasPaused()
                || systems.clustered() != null && MemberList.hasLeft(systems.clustered());
    }

    /** Called when the main method has returned. */
    void hasStarted() {
        starting = false;
    }

    /** Returns true while the main method runs. */
    boolean isStarting() {
        return starting;
    }

    /** Returns true if all nodes run the same code. Otherwise this node may be a client that does its work and ends. */
    boolean hasIdenticalPeers() {
        return environment.definition().hasIdenticalNodes();
    }

    /**
     * Returns true if the process has nothing left to do: its node has left the cluster, or all its actor systems have
     * terminated, and it was asked to end or has no threads left that keep a JVM alive.
     */
    boolean hasEnded() {
        List<ActorSystemImpl> running = systems.running();
        return systems.clustered() != null && !running.contains(systems.clustered())
                || running.isEmpty() && system() != null && (isSignaled || !starting && !process.hasThreads());
    }

    /** Records an actor that the application started with {@code systemActorOf}. */
    void started(ActorRef actor) {
        started.add(actor);
    }

    @Override
    protected ActorIdentity identify(ActorCell cell) {
        String type = cell.props().actorClass().getName();
        ActorCell parent = cellOf(cell.parent());
        String parentType = parent == null ? "" : parent.props().actorClass().getName();
        String path = pathOf(cell);
        String unique = parentType.equals(SHARD) ? ClusterView.ENTITY + entity(path)
                : parentType.equals(SINGLETON_MANAGER) ? ClusterView.SINGLETON + singleton(path)
                : "";
        boolean application = type.equals(TYPED_ACTOR)
                ? (path + "/").startsWith(USER) || !unique.isEmpty() || started.contains(cell.self())
                        || parent != null && mailbox(parent).actor().isApplication()
                : !type.startsWith("akka.");
        String name = nameOf(name(), systems.prefix(cell.system().name()), path);
        ActorIdentity actor = new ActorIdentity(cell, port.endpoint(machine.node, name), application);
        // Only the replicator directly below /system has the application's data. The others belong to sharding.
        boolean showsState = application || type.equals(REPLICATOR) && path.lastIndexOf('/') + 1 == SYSTEM.length();
        // Sharding has singletons and children of its own, but the application's may be wrapped in Akka's actors.
        boolean own = application || path.startsWith(USER) || parentType.equals(SHARD) && type.startsWith(WRAPPERS);
        if (showsState || own && !unique.isEmpty()) {
            actors.add(new Running(actor, own ? unique : ""));
        }
        return actor;
    }

    /** Returns the name of a singleton, or the manager's name if the singleton has the default name. */
    private static String singleton(String path) {
        String[] names = path.split("/");
        String own = names[names.length - 1];
        return own.equals("singleton") ? names[names.length - 2] : own;
    }

    /** Returns the type and id of an entity, whose path is {@code …/TYPE/SHARD/ID}. */
    private static String entity(String path) {
        String[] names = path.split("/");
        return names[names.length - 3] + "/" + names[names.length - 1];
    }

    @Override
    public String nameOf(String address, String path) {
        return nameOf(nameAt(address), "", path);
    }

    /** @param prefix the text that distinguishes the actor's system from the others in its process */
    private static String nameOf(String owner, String prefix, String path) {
        if (path.startsWith(ClientRef.PATH)) {
            return Event.nodeOf(path.substring(ClientRef.PATH.length()));
        } else if (path.startsWith(TEMP)) {
            return owner + "/ask";
        }
        String folder = (path + "/").startsWith(USER) ? USER : path.startsWith(SYSTEM) ? SYSTEM : "/";
        String below = prefix + path.substring(Math.min(path.length(), folder.length()));
        return below.isEmpty() ? owner : owner + "/" + below;
    }

    /** Returns the name of the node at an address, or of this node if the address has no host. */
    private String nameAt(String uri) {
        return uri.contains("@") ? addresses.nameAt(uri) : name();
    }

    /** Returns the members of the node's cluster. */
    MemberList members() {
        return systems.clustered() == null
                ? MemberList.NONE
                : MemberList.of(systems.clustered(), other -> nameAt(other.toString()));
    }

    /** Records a decision of the split-brain resolver. */
    void recordDowning(String decision, List<Address> members) {
        downing = new DowningDecision(decision, members.stream().map(member -> nameAt(member.toString())).toList(),
                members().voting());
    }

    /** Returns the state of the node. */
    ClusterView view() {
        actors.removeIf(running -> running.actor.cell().isTerminated());
        List<String> unique = new ArrayList<>();
        for (Running running : actors) {
            if (!running.unique.isEmpty()) {
                unique.add(running.unique);
            }
        }
        boolean impaired = machine.node.wasSlow() || systems.clustered() != null
                && CoordinatedShutdown.get(systems.clustered()).getShutdownReason().isPresent();
        return new ClusterView(members(), new ClusterView.Running(unique, dataCenter(),
                () -> actors.stream().map(NodeHost::stateOf).filter(Objects::nonNull).toList()), downing, impaired);
    }

    /** Returns the names of the node's cluster and of its data center, or an empty text. */
    private String dataCenter() {
        return systems.clustered() == null ? "" : MemberList.dataCenter(systems.clustered());
    }

    private static Object stateOf(Running running) {
        Actor actor = running.actor.cell().actor();
        return actor == null ? null : TypedActors.instance(actor);
    }

    /** Returns true if the actor with this state waits in the middle of a handler. */
    boolean isInHandler(Object state) {
        return actors.stream().anyMatch(running -> running.actor.isInHandler() && stateOf(running) == state);
    }
}

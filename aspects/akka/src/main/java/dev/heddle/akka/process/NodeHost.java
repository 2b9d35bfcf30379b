package dev.heddle.akka.process;

import akka.actor.Actor;
import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.ActorIdentity;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.actor.DroppedMessages;
import dev.heddle.akka.actor.TypedActors;
import dev.heddle.akka.cluster.MemberList;
import dev.heddle.akka.cluster.MemberRecorder;
import dev.heddle.akka.cluster.SimulatedDurableStore;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.akka.persistence.DatabaseAdvice;
import dev.heddle.akka.persistence.DatabaseCalls;
import dev.heddle.akka.persistence.ServerSettings;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.system.cluster.ActorProcess;
import dev.heddle.system.cluster.ClusterEnvironment;
import dev.heddle.system.cluster.ClusterView;
import dev.heddle.system.cluster.DowningDecision;
import dev.heddle.system.cluster.NodeAddresses;
import dev.heddle.system.cluster.ProcessWire;
import dev.heddle.system.cluster.SystemAddress;
import dev.heddle.system.cluster.UniqueActor;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.process.ArrivedCommand;
import dev.heddle.system.process.ClientMessages;
import dev.heddle.system.process.ProcessHost;
import dev.heddle.system.process.ProcessPlugin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import scala.concurrent.ExecutionContext;

/** One process of a node, with the actor systems that the application creates in it. */
final class NodeHost extends RemotingHost
        implements
            ProcessPlugin,
            ActorProcess,
            DatabaseAdvice.Host,
            SimulatedDurableStore.Host {
    private static final String TYPED_ACTOR = "akka.actor.typed.internal.adapter.ActorAdapter";
    private static final String SHARD = "akka.cluster.sharding.Shard";
    private static final String SINGLETON_MANAGER = "akka.cluster.singleton.ClusterSingletonManager";
    private static final String SINGLETON_PROXY = "akka.cluster.singleton.ClusterSingletonProxy";
    private static final String REPLICATOR = "akka.cluster.ddata.Replicator";
    private static final String WRAPPERS = "akka.pattern.";
    private static final String USER = "/user/";
    private static final String SYSTEM = "/system/";
    private static final String TEMP = "/temp/";
    private static final String MANAGEMENT_PORT = "management.http.port";

    private final ProcessHost host;
    final ActorSystems systems;
    private final ActorCommandRouter router;
    private final ClientMessages messages;
    private final NodeAddresses addresses;
    private final Definition definition;
    private final ClusterEnvironment environment;
    private final DatabaseCalls database;
    /** The actors that the application started with {@code systemActorOf}. */
    private final Set<ActorRef> started = new HashSet<>();
    /** The actor systems for which Heddle does the work of Cluster Bootstrap. */
    private final List<ActorSystem> bootstrapped = new ArrayList<>();
    /** The application's running actors. */
    private final List<Running> actors = new ArrayList<>();
    /** The last decision of the split-brain resolver, or null. */
    private DowningDecision downing;
    private final IdentityHashMap<ActorSystem, MemberRecorder> recorders = new IdentityHashMap<>();

    /**
     * A running actor.
     *
     * @param unique null unless the actor is a singleton or an entity
     */
    private record Running(ActorIdentity actor, UniqueActor unique) {}

    NodeHost(NodeConfigs configs, ProcessHost host, Definition definition) {
        super(host.process(), definition.spec.messageText, definition.spec.corruptions);
        this.host = host;
        this.definition = definition;
        environment = host.cluster();
        addresses = environment.addresses();
        systems = new ActorSystems(configs, addresses);
        wire = new NodeWire(process, addresses, texts(), environment::wire);
        messages = new ClientMessages(definition, process);
        router = new ActorCommandRouter(systems, messages);
        database = new DatabaseCalls(this, environment.database());
        process.attach(this);
        environment.started(this);
    }

    /** Returns the host whose code is running, or null if that code does not belong to a cluster node. */
    static NodeHost running() {
        return current() instanceof NodeHost host ? host : null;
    }

    @Override
    void created(ActorSystemImpl own) {
        systems.add(own);
        system(own);
        DroppedMessages.report(this, own);
        super.created(own);
        own.whenTerminated().onComplete(result -> {
            host.restartIfEnded();
            return null;
        }, ExecutionContext.fromExecutor(Runnable::run));
        router.connect(new ClientRefs(this, own.provider(), host::client));
        if (own == systems.clustered()) {
            port.contacts().joinsCluster(node());
            recorders.put(own,
                    new MemberRecorder(own, node(), environment.history(), other -> nameAt(other.toString())));
        }
        if (definition.spec.launcher != null && replacesBootstrap(own.settings().config())) {
            bootstrapped.add(own);
        }
        if (bootstrapped.contains(own)) {
            discover();
        }
    }

    /** Looks for the other nodes in place of Cluster Bootstrap. Returns false if Cluster Bootstrap itself must run. */
    boolean tryBootstrap(ActorSystem own) {
        if (!replacesBootstrap(own.settings().config())) {
            return false;
        }
        if (bootstrapped.contains(own)) {
            return true;
        }
        bootstrapped.add(own);
        // An extension may start before its actor system has been reported as created.
        if (own == systems.clustered()) {
            discover();
        }
        return true;
    }

    private boolean replacesBootstrap(Config config) {
        RemotingSettings settings = new RemotingSettings(config);
        return port.replaces(Replacement.BOOTSTRAP) && environment.isMember(node()) && settings.isClustered()
                && settings.seedNodes().isEmpty() && !ServerSettings.discoverByServer(config);
    }

    private void discover() {
        port.remark(Remark.ofUsed(Replacement.BOOTSTRAP));
        environment.discover(this);
    }

    /** Returns the recorder of a system, unless it has no cluster or is still starting. */
    Optional<MemberRecorder> recorder(ActorSystem system) {
        return Optional.ofNullable(recorders.get(system));
    }

    String name() {
        return node().name();
    }

    @Override
    public boolean canRunPlugins() {
        return true;
    }

    @Override
    public DatabaseCalls database() {
        return database;
    }

    @Override
    public Map<String, StoredObject> durableData(String store) {
        port.remark(Remark.ofUsed(Replacement.DURABLE_DATA));
        return environment.durableData(node(), store);
    }

    @Override
    protected Reply reply(Object message, boolean error) {
        return messages.reply(message, error);
    }

    @Override
    public boolean isStopping() {
        return host.isStopping();
    }

    @Override
    public boolean isActive() {
        return system() != null;
    }

    @Override
    public void started(Object result) {
        wire.listen();
        router.choose(result);
    }

    @Override
    public boolean hasJoined() {
        return systems.clustered() == null || members().voting().contains(name());
    }

    @Override
    public boolean wasMember() {
        return systems.clustered() != null && MemberList.wasMember(systems.clustered());
    }

    @Override
    public boolean isLeaving() {
        return systems.clustered() != null && MemberList.hasLeft(systems.clustered());
    }

    @Override
    public boolean wasStoppedByApplication() {
        return systems.clustered() != null && CoordinatedShutdown.get(systems.clustered()).getShutdownReason()
                .filter(reason -> !isImposed(reason)).isPresent();
    }

    @Override
    public boolean wasExpelled() {
        if (systems.clustered() == null) {
            return false;
        }
        boolean gaveUpJoining = CoordinatedShutdown.get(systems.clustered()).getShutdownReason()
                .filter(CoordinatedShutdown.clusterJoinUnsuccessfulReason()::equals).isPresent();
        return gaveUpJoining || recorder(systems.clustered()).filter(MemberRecorder::wasDowned).isPresent();
    }

    private static boolean isImposed(CoordinatedShutdown.Reason reason) {
        return List.of(CoordinatedShutdown.clusterDowningReason(), CoordinatedShutdown.clusterJoinUnsuccessfulReason(),
                CoordinatedShutdown.jvmExitReason()).contains(reason);
    }

    /**
     * Returns true if the shutdown hooks have ended, if all systems have terminated and the process is idle, or if the
     * clustered system has terminated and something ends the JVM then.
     */
    @Override
    public boolean hasEnded(boolean idle) {
        List<ActorSystemImpl> running = systems.running();
        if (systems.haveShutdownHooksEnded()) {
            return true;
        }
        if (running.isEmpty() && isActive() && idle) {
            return true;
        }
        if (systems.clustered() == null || running.contains(systems.clustered())) {
            return false;
        }
        return systems.exitsJvmWithCluster() || host.hasLivenessProbe();
    }

    @Override
    public boolean shutDown() {
        return systems.startShutdownHooks(host);
    }

    @Override
    public boolean isRunning() {
        return !systems.running().isEmpty();
    }

    @Override
    public void crashed() {
        environment.ended(this);
        recorders.values().forEach(MemberRecorder::exited);
        database.crashed(node());
    }

    @Override
    public boolean hasEntry() {
        return router.hasEntry();
    }

    /** Returns true for the remoting and Akka Management ports. */
    @Override
    public boolean usesPort(int number) {
        return addresses.isRemoting(node(), number) || systems.running().stream()
                .map(system -> system.settings().config().getConfig("akka"))
                .anyMatch(config -> config.hasPath(MANAGEMENT_PORT)
                        && config.getString(MANAGEMENT_PORT).equals("" + number));
    }

    @Override
    public boolean deliver(ArrivedCommand command, ArrivedCommand.DeliveryTime time) {
        return router.deliver(command, time);
    }

    /** Records an actor that the application started with {@code systemActorOf}. */
    void startedActor(ActorRef actor) {
        started.add(actor);
    }

    @Override
    protected ActorIdentity identify(ActorCell cell) {
        String type = cell.props().actorClass().getName();
        ActorCell parent = cellOf(cell.parent());
        String parentType = parent == null ? "" : parent.props().actorClass().getName();
        String path = pathOf(cell);
        UniqueActor unique = uniqueActor(type, parentType, path);
        if (unique != null) {
            recorder(cell.system()).ifPresent(recorder -> recorder.started(unique.kind(), cell, parent));
        } else if (type.equals(SINGLETON_PROXY)) {
            recorder(cell.system()).ifPresent(recorder -> recorder.proxyStarted(cell));
        }
        boolean application = type.equals(TYPED_ACTOR)
                ? unique != null || isStartedByApplication(cell, parent, path)
                : !type.startsWith("akka.");
        String name = nameOf(name(), systems.prefix(cell.system().name()), path);
        ActorIdentity actor = new ActorIdentity(cell, port.endpoint(node(), name), application);
        // Only the replicator directly below /system holds the application's data. The others belong to sharding.
        boolean isDataReplicator = type.equals(REPLICATOR) && path.lastIndexOf('/') + 1 == SYSTEM.length();
        boolean showsState = application || isDataReplicator;
        // Exclude sharding's internal singletons and children, but include application actors that are wrapped in Akka
        // actors.
        boolean isWrappedEntity = parentType.equals(SHARD) && type.startsWith(WRAPPERS);
        boolean servesApplication = application || path.startsWith(USER) || isWrappedEntity;
        UniqueActor checked = servesApplication ? unique : null;
        if (showsState || checked != null) {
            actors.add(new Running(actor, checked));
        }
        return actor;
    }

    /** Returns null unless an actor is an entity or a singleton. */
    private static UniqueActor uniqueActor(String type, String parentType, String path) {
        if (parentType.equals(SHARD)) {
            return new UniqueActor(UniqueActor.Kind.ENTITY, entity(path));
        }
        // Exclude the singleton manager's other child, whose class is nested in the manager's class.
        if (parentType.equals(SINGLETON_MANAGER) && !type.startsWith(SINGLETON_MANAGER)) {
            return new UniqueActor(UniqueActor.Kind.SINGLETON, singleton(path));
        }
        return null;
    }

    /** Tells by its place whether a typed actor is the application's, because all typed actors have the same class. */
    private boolean isStartedByApplication(ActorCell cell, ActorCell parent, String path) {
        if ((path + "/").startsWith(USER) || started.contains(cell.self())) {
            return true;
        }
        return parent != null && mailbox(parent).actor().isApplication();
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

    /**
     * Returns the name of an actor in schedules.
     *
     * @param prefix the text that distinguishes the actor's system from the others in its process
     */
    private static String nameOf(String owner, String prefix, String path) {
        if (path.startsWith(ClientRef.PATH)) {
            return Event.nodeOf(path.substring(ClientRef.PATH.length()));
        } else if (path.startsWith(TEMP)) {
            return owner + "/ask";
        }
        String directory = topDirectoryOf(path);
        String below = prefix + path.substring(Math.min(path.length(), directory.length()));
        return below.isEmpty() ? owner : owner + "/" + below;
    }

    private static String topDirectoryOf(String path) {
        if ((path + "/").startsWith(USER)) {
            return USER;
        }
        return path.startsWith(SYSTEM) ? SYSTEM : "/";
    }

    /** Returns the name of the node at an address, or of this node if the address has no host. */
    private String nameAt(String uri) {
        return uri.contains("@") ? addresses.nameAt(uri) : name();
    }

    @Override
    public Node node() {
        return process.node();
    }

    @Override
    public ProcessWire wire() {
        return wire;
    }

    @Override
    public boolean awaitsSystem() {
        return system() == null && host.isStarting();
    }

    @Override
    public SystemAddress clusterAddress() {
        return systems.clustered() == null
                ? null
                : Conversions.shared(systems.clustered().provider().getDefaultAddress());
    }

    @Override
    public void join(List<SystemAddress> members) {
        process.run(node().endpoint(),
                () -> MemberList.join(systems.clustered(), members.stream().map(Conversions::address).toList()));
    }

    @Override
    public MemberList members() {
        return systems.clustered() == null
                ? MemberList.NONE
                : MemberList.of(systems.clustered(), other -> nameAt(other.toString()));
    }

    /** Records a decision of the split-brain resolver. */
    void recordDowning(String decision, List<Address> members) {
        downing = new DowningDecision(decision, members.stream().map(member -> nameAt(member.toString())).toList(),
                members().voting());
    }

    @Override
    public Optional<Object> deserialize(StoredObject.Serialized stored) {
        return systems.running().stream()
                .flatMap(system -> process.observe(() -> Payloads.tryRead(system, stored)).stream()).findFirst();
    }

    @Override
    public ClusterView view() {
        actors.removeIf(running -> running.actor.cell().isTerminated());
        List<UniqueActor> unique = new ArrayList<>();
        for (Running running : actors) {
            if (running.unique != null) {
                unique.add(running.unique);
            }
        }
        boolean impaired = node().wasSlow() || isClusterShuttingDown();
        return new ClusterView(members(), new ClusterView.Running(unique, dataCenter(),
                () -> actors.stream().map(NodeHost::stateOf).filter(Objects::nonNull).toList()), downing, impaired);
    }

    private boolean isClusterShuttingDown() {
        return systems.clustered() != null
                && CoordinatedShutdown.get(systems.clustered()).getShutdownReason().isPresent();
    }

    /** Returns the names of the node's cluster and of its data center, or an empty string. */
    private String dataCenter() {
        return systems.clustered() == null ? "" : MemberList.dataCenter(systems.clustered());
    }

    private static Object stateOf(Running running) {
        Actor actor = running.actor.cell().actor();
        return actor == null ? null : TypedActors.instance(actor);
    }

    @Override
    public boolean isInHandler(Object state) {
        return actors.stream().anyMatch(running -> running.actor.isInHandler() && stateOf(running) == state);
    }
}

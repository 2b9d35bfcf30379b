package dev.heddle.harness.world;

import dev.heddle.harness.disk.DiskPoint;
import dev.heddle.harness.invariant.ChangedMessage;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The state of one execution: nodes, network, timers, tasks, clock and history.
 *
 * <p>Strategies read it, {@link #apply} changes it, and the adapter of the system under test reports to its {@link
 * #port}. It is not thread-safe. {@link #reset} prepares it for the next execution.
 */
public final class World implements Cluster {
    /** The virtual time at which every execution begins: 2000-01-01T00:00:00Z, in nanoseconds. */
    public static final long EPOCH_NANOS = 946_684_800_000_000_000L;

    final PendingEvents pendingEvents;
    final Deliveries deliveries;
    private final WorldOptions options;
    private final NodeSet nodes;
    private final Endpoints endpoints = new Endpoints();
    private final History history = new History();
    private final ClientHistory clients = new ClientHistory(history);
    private final FailureTracker failures;
    private final StepContext context;
    private final ApplicationLog log = new ApplicationLog();
    private final Network network;
    private final Timers timers = new Timers();
    private final Preemptions preemptions = new Preemptions(this);
    private final Readiness readiness;
    private final FairEnd fairEnd;
    private final Port port;
    private final Views views = new Views();
    private TargetSystem system;
    private long seed;
    /** The number of nodes that were started before any client sent a command, or were added by a scale-out. */
    private int startedFirst;

    public World(WorldOptions options) {
        this.options = options;
        nodes = new NodeSet(options.nodes());
        failures = new FailureTracker(nodes);
        context = new StepContext(options.timing().simulated());
        network = new Network(options.network(), nodes.all().size(), context::nowNanos);
        pendingEvents = new PendingEvents(options, network, timers, history, failures, context);
        deliveries = new Deliveries(pendingEvents, context, history, failures);
        readiness = new Readiness(context, nodes.all());
        fairEnd = new FairEnd(nodes.all(), pendingEvents);
        port = new Port(endpoints, pendingEvents, clients, failures, context, log);
        reset(0);
    }

    /** Connects the system under test. Called once, before the first execution. */
    public void connect(TargetSystem targetSystem) {
        system = targetSystem;
    }

    /** Begins an execution: no node is up, nothing is pending, and the clock is at {@link #EPOCH_NANOS}. */
    public void reset(long newSeed) {
        seed = newSeed;
        endpoints.clear();
        pendingEvents.clear(seed);
        history.clear();
        clients.clear();
        nodes.wipe(endpoints, seed);
        fairEnd.clear();
        context.reset(seed);
        readiness.set(true);
        failures.clear();
        preemptions.clear();
        startedFirst = 0;
        views.forget();
    }

    /** Stops every node that is up without recording it. Call {@link #reset} afterwards. */
    public void stopAll() {
        nodes.all().stream().filter(Node::up).forEach(this::crash);
        views.forget();
        system.reset();
    }

    /** Runs an execution; see {@link ExecutionThreads#run}. */
    public void run(BooleanSupplier nextStep) {
        threads().run(nextStep, () -> nodes().forEach(node -> node.whileMute(() -> system.abandon(node))),
                system::observe);
    }

    /** Performs an action and records it. */
    public void apply(Action action) {
        history.performed(action, simulated() ? action instanceof At.Intervention : !fairEnd.begun());
        context.nextStep();
        log.nextStep();
        failures.nextStep(action);
        preemptions.nextStep(action);
        action.applyTo(this);
        deliveries.runAtOnce();
        endStep();
    }

    /** Ends the faults of the current step and discards the caches. May be called repeatedly. */
    public void endStep() {
        if (!threads().isHandingOver()) {
            context.end();
            threads().endStep();
            pendingEvents.endStep();
            views.forget();
        }
    }

    public ExecutionThreads threads() {
        return context.threads();
    }

    public Deviations deviations() {
        return context.deviations();
    }

    public Preemptions preemptions() {
        return preemptions;
    }

    /** Returns the port for the adapter of the system under test. */
    public Port port() {
        return port;
    }

    public WorldOptions options() {
        return options;
    }

    /** Returns the seed of the target's own random numbers in this execution. */
    public long seed() {
        return seed;
    }

    public List<Node> nodes() {
        return nodes.all();
    }

    /** Returns the number of nodes that are up. */
    public int upCount() {
        return nodes.upCount();
    }

    /** Returns the i-th node that is up, or the i-th that is down. */
    public Node nodeThatIs(boolean up, int i) {
        return nodes.thatIs(up, i);
    }

    /** Returns the number of channels that can deliver now. */
    public int channelCount() {
        return network.activeCount();
    }

    /** Returns the i-th channel that can deliver now, in an order that is the same in every run. */
    public Channel channel(int i) {
        return network.active(i);
    }

    /** Returns the number of armed timers. */
    public int timerCount() {
        return timers.size();
    }

    /** Returns the i-th armed timer, in an order that is the same in every run. */
    public Timer timer(int i) {
        return timers.get(i);
    }

    /** Returns all armed timers. */
    public List<Timer> armed() {
        return timers.all();
    }

    /** Returns the messages, timers and tasks that can have their turn inside their nodes, the oldest first. */
    public List<Pending> ready() {
        return pendingEvents.ready();
    }

    /** Returns true if messages and timers follow simulated time. */
    public boolean simulated() {
        return model() instanceof SimulatedTime;
    }

    public TimeModel model() {
        return pendingEvents.time();
    }

    /** Returns the model of a world whose time is {@linkplain #simulated simulated}. */
    public SimulatedTime time() {
        return (SimulatedTime) model();
    }

    public Readiness readiness() {
        return readiness;
    }

    public FairEnd fairEnd() {
        return fairEnd;
    }

    /** Returns true if a node is up but its top-level actor has stopped. */
    public boolean terminated(Node node) {
        return node.up() && system.terminated(node);
    }

    public Network network() {
        return network;
    }

    /** Returns true if messages between nodes may be lost, duplicated and reordered. */
    public boolean udp() {
        return options.network() == NetworkKind.UDP;
    }

    /** Returns the number of messages, timers and tasks delivered to actors so far, including boots. */
    public long deliveries() {
        return context.deliveries();
    }

    @Override
    public long nowNanos() {
        return context.nowNanos();
    }

    /** Returns the index of the node that the last step ran, or -1. */
    public int acted() {
        return context.acted();
    }

    /** Returns the first uncontrolled behavior of the target, or null. */
    public UncontrolledBehavior uncontrolled() {
        return failures.uncontrolled();
    }

    /** Returns the record of the execution so far. */
    public History history() {
        return history;
    }

    /** Returns the lines that the application logged in the current step. */
    public ApplicationLog log() {
        return log;
    }

    /** Returns true if a message, timer or task is still pending. */
    public boolean isPending(Pending pending) {
        return pendingEvents.contains(pending);
    }

    @Override
    public int size() {
        return nodes.all().size();
    }

    @Override
    public String name(int node) {
        return nodes.all().get(node).name();
    }

    @Override
    public NodeView view(int node) {
        return views.of(node, nodes, system);
    }

    @Override
    public String text(Object value) {
        return system.text(value);
    }

    @Override
    public List<ClientEvent> clients() {
        return clients.events();
    }

    @Override
    public boolean startedBeforeCommands() {
        return startedFirst == size();
    }

    @Override
    public long revision(int node) {
        Node read = nodes.all().get(node);
        return read.up() ? system.revision(read) : -1;
    }

    @Override
    public boolean connected(int from, int to) {
        return !network.isCut(nodes.all().get(from), nodes.all().get(to));
    }

    @Override
    public boolean faultFree() {
        return failures.faultFree();
    }

    @Override
    public boolean ranApplication() {
        return context.ranApplication();
    }

    @Override
    public boolean hasPersisted() {
        return history.hasPersisted();
    }

    @Override
    public long lastFaultNanos() {
        return failures.lastFaultNanos();
    }

    @Override
    public Failure failure() {
        return failures.failure();
    }

    @Override
    public List<LostMessage> lostMessages() {
        return failures.lostMessages();
    }

    @Override
    public ChangedMessage changedMessage() {
        return failures.changed();
    }

    @Override
    public boolean isInHandler(int node, Object state) {
        return system.isInHandler(nodes.all().get(node), state);
    }

    @Override
    public Deadlock deadlock() {
        return failures.deadlock();
    }

    /** Returns the node with a name, or null. */
    public Node node(String name) {
        return endpoints.node(name);
    }

    /** Returns the channel between two endpoints, or null if none was used yet. */
    public Channel channel(String from, String to) {
        return endpoints.channel(from, to);
    }

    /** Returns the timers of an endpoint that are armed, or have expired and are ready. */
    List<Pending> timersOf(String owner) {
        List<Pending> found = new ArrayList<>(ready());
        found.addAll(armed());
        found.removeIf(pending -> !(pending instanceof Timer) || !pending.receiver().name().equals(owner));
        return found;
    }

    /** Returns the client with a name. Creates it if it does not exist. */
    public Endpoint client(String name) {
        return endpoints.getOrAdd(name, null);
    }

    // ---- called by actions ----

    /** Advances the clock to a time, unless that is in the past. */
    void advanceTo(long nanos) {
        context.advanceTo(nanos);
    }

    /** Boots or recovers a node. */
    public void start(Node node) {
        if (node.incarnation() == 0) {
            context.countDelivery(false);
            startedFirst += clients.events().isEmpty() || node.reserved() ? 1 : 0;
        }
        nodes.up(node, seed);
        network.refresh();
        context.begin(node.endpoint(), null);
        system.start(node);
        context.end();
    }

    public void crash(Node node) {
        nodes.down(node);
        stopCrashed(node);
    }

    /**
     * Crashes the receiver of {@code next} if its handler reaches the crash point in the current step.
     *
     * @param happened called at the end of the step, with true if the node crashed
     */
    public void crashAt(DiskPoint point, Pending next, Consumer<Boolean> happened) {
        Node node = next.receiver().node();
        node.disk().losePowerAt(point, () -> {
            failures.faultHappened();
            nodes.down(node);
        });
        threads().atEndOfStep(() -> {
            node.disk().keepPower();
            happened.accept(!node.up());
            if (!node.up()) {
                stopCrashed(node);
            }
        });
    }

    /**
     * Throws an exception instead of running the next handler within the current step.
     *
     * @param happened called at the end of the step, with true if the exception was thrown
     */
    public void throwInHandler(Consumer<Boolean> happened) {
        failures.inject();
        threads().atEndOfStep(() -> happened.accept(!failures.withdraw()));
    }

    /** Replaces a pending message by another one. */
    public void corrupt(Message message, Message other) {
        pendingEvents.replace(message, other);
    }

    private void stopCrashed(Node node) {
        system.abandon(node);
        context.acted(node);
        pendingEvents.crashed(node);
        system.stop(node);
        node.handle(null);
    }

    /** Returns true if clients send this command to a node. */
    public boolean accepts(Node node, String command) {
        return system.accepts(node, command);
    }

    /** Sends a client's command. */
    public void command(Endpoint client, Node node, String text) {
        if (!node.up()) {
            failures.faultHappened();
        }
        pendingEvents.add(clients.invoked(client, node, text, system));
    }

    /** Duplicates a message, even if its sender has crashed. */
    public void duplicate(Message message) {
        pendingEvents.add(clients.duplicated(message));
    }
}

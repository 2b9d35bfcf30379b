package dev.heddle.harness.world;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.RaftReport;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Arrival;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Contacts;
import dev.heddle.harness.world.delivery.Deliveries;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Endpoints;
import dev.heddle.harness.world.delivery.FailureTracker;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeSet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.PendingEvents;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.SlowTimer;
import dev.heddle.harness.world.delivery.StepContext;
import dev.heddle.harness.world.delivery.TimeModel;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.delivery.Timers;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.host.NodeProcess;
import dev.heddle.harness.world.load.LoadGenerator;
import dev.heddle.harness.world.log.ApplicationLog;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.phase.PhaseView;
import dev.heddle.harness.world.phase.Phases;
import dev.heddle.harness.world.thread.ExecutionThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one execution: nodes, network, timers, tasks, clock and history.
 *
 * <p>Strategies read it, {@link #apply} changes it, invariants read its {@link #cluster}, and the system under
 * test reports to its {@link #port}. It is not thread-safe. {@link #reset} prepares it for the next execution.
 */
public final class World {
    /** The simulated time at which every execution begins, in nanoseconds. Wall clocks add an offset to it. */
    public static final long EPOCH_NANOS = StepContext.EPOCH_NANOS;

    final PendingEvents pendingEvents;
    private final Deliveries deliveries;
    private final WorldOptions options;
    final NodeSet nodes;
    private final Endpoints endpoints = new Endpoints();
    private final History history = new History();
    final ClientHistory clients;
    final FaultMarks marks;
    final Contacts contacts;
    final Excuses excuses;
    final FailureTracker failures;
    private final UnstablePeriods unstablePeriods;
    final List<RaftReport> raftReports = new ArrayList<>();
    private final LeaderTracker leadership;
    private final FaultModel faultModel;
    private final Supplier<List<Node>> platformLeaders = this::leadersOfPlatform;
    final StepContext context;
    private final ApplicationLog log = new ApplicationLog();
    private final Network network;
    private final Timers timers = new Timers();
    private final Preemptions preemptions;
    private final Census census;
    final Phases phases;
    private final Port port;
    private final LoadGenerator load;
    private final WorldView cluster = new WorldView(this);
    private final Operator operator = new Operator(this);
    private final LoggedExceptions exceptions = new LoggedExceptions(this);
    TargetSystem system;
    private long seed;
    private SearchPosition position = SearchPosition.OTHER;

    /** The most recently read node and its view, cached because all invariants read the same node after a step. */
    private @Nullable Node viewed;
    private @Nullable NodeView view;

    public World(WorldOptions options) {
        this.options = options;
        nodes = new NodeSet(options.nodes());
        context = new StepContext(options.timing().simulated());
        marks = new FaultMarks(size(), context, history);
        contacts = new Contacts(nodes.all());
        clients = new ClientHistory(history, marks);
        failures = new FailureTracker(nodes, context, marks);
        unstablePeriods = new UnstablePeriods(nodes.all(), marks, failures);
        leadership = new LeaderTracker(size(), failures::faultFree);
        faultModel = new FaultModel(this, options.lossLimits());
        excuses = new Excuses(marks, contacts, clients,
                new Excuses.Conditions(options.timing().simulated(), this::isUnderLoad, unstablePeriods));
        network = new Network(options.network(), nodes.all().size(), context::nowNanos, marks);
        pendingEvents = new PendingEvents(options.timing(), size(), network, timers, history, failures, context);
        deliveries = new Deliveries(pendingEvents, context, history, failures);
        census = new Census(context, history, clients);
        phases = new Phases(context::nowNanos, context::deliveries);
        port = new Port(this, endpoints);
        load = new LoadGenerator(context, pendingEvents, endpoints);
        preemptions = new Preemptions(port, pendingEvents.time(), history, context);
        history.watch(this::noteCreation);
        reset(0);
    }

    private boolean isUnderLoad() {
        return load.flow().isPresent();
    }

    private void noteCreation(Pending pending) {
        contacts.created(pending);
        if (pending instanceof Message message && message.isBetweenNodes()) {
            message.from().requireNode().countSend();
        }
        port.calls().created(pending);
        if (log.notes().areWanted()) {
            long delayNanos = pending instanceof Timer timer ? timer.deadlineNanos() - nowNanos() : 0;
            log.notes().add(Note.Kind.CREATION, Clause.value(delayNanos), Integer.toString(history.size() - 1));
        }
    }

    /** Connects the system under test. Called once, before the first execution. */
    @Initializer
    public void connect(TargetSystem targetSystem) {
        system = targetSystem;
    }

    /** Begins an execution: no node is up, nothing is pending, and the clock is at {@link #EPOCH_NANOS}. */
    public void reset(long newSeed) {
        reset(newSeed, SearchPosition.OTHER);
    }

    /** Begins an execution at the given position in a search. */
    public void reset(long newSeed, SearchPosition newPosition) {
        position = newPosition;
        seed = newSeed;
        endpoints.clear();
        pendingEvents.clear(seed);
        history.clear();
        clients.clear();
        nodes.wipe(endpoints, seed);
        context.reset(seed);
        phases.reset();
        failures.clear();
        marks.clear();
        unstablePeriods.clear();
        leadership.clear();
        faultModel.clear();
        raftReports.clear();
        contacts.clear();
        preemptions.clear();
        census.clear();
        load.reset(seed);
        port.backlogs().clear();
        exceptions.clear();
        port.servers.clear();
        port.calls().reset(nodes.all());
        operator.startedFirst = 0;
        viewed = null;
    }

    /** Stops every node that is up without recording it. Call {@link #reset} afterwards. */
    public void stopAll() {
        nodes.all().stream().filter(Node::up).forEach(operator::crash);
        viewed = null;
        system.reset();
    }

    /** Runs an execution; see {@link ExecutionThreads#run}. */
    public void run(BooleanSupplier nextStep) {
        threads().run(nextStep, () -> nodes().forEach(node -> node.asIfDown(() -> system.abandon(node))),
                system::observe);
    }

    /** Returns true if the current step has created a message, a timer or a task so far. */
    public boolean hasStepCreatedWork() {
        return history.createdInStep() > 0 || deliveries.hasTasksAtOnce();
    }

    /** Performs an action and records it. */
    public void apply(Action action) {
        assert threads().isOwnedByCaller() : "a thread ran without being scheduled";
        assert !(action instanceof Pending pending) || isPending(pending) : "the chosen step is not pending";
        assert !(action instanceof Pending pending) || model().allows(pending) : "the chosen step is not due";
        if (simulated()) {
            unstablePeriods.sample(system, nowNanos());
            leadership.sample(platformLeaders, system.namesLeader(), nowNanos());
            faultModel.beforeStep(action);
        }
        boolean belongsInSchedule = simulated() ? action instanceof Intervention : phases.isBeforeRecovery();
        history.performed(action, belongsInSchedule);
        if (port.calls().isWanted()) {
            port.calls().faults().nextStep(action, time());
        }
        phases.countStep();
        clients.countStep();
        context.nextStep();
        log.nextStep();
        failures.nextStep(action);
        preemptions.nextStep(action, phases.isBeforeRecovery());
        perform(action);
        deliveries.runAtOnce();
        endStep();
    }

    /**
     * Asserts the invariants that hold between two steps, in time proportional to the size of the world. Returns true,
     * so that it can be called from an {@code assert} statement.
     */
    public boolean assertConsistent() {
        assert nodes.upCount() == nodes().stream().filter(Node::up).count() : "the count of running nodes is wrong";
        pendingEvents.assertConsistent();
        return true;
    }

    /** Performs an action as part of the current step. */
    public void perform(Action action) {
        if (action instanceof Pending pending) {
            if (pending instanceof Message message && simulated() && !message.isQueued()) {
                leadership.notice(message, time().nextNanos());
            }
            preemptions.delivers(pending);
            deliveries.deliver(pending);
        } else if (action instanceof Arrival arrival) {
            deliveries.arrive(arrival.pending());
        } else if (action instanceof Intervention timed) {
            context.advanceTo(EPOCH_NANOS + timed.nanos());
            perform(timed.action());
        } else if (action instanceof Preempt preempt) {
            preemptions.plan(preempt);
        } else if (action instanceof SpuriousWakeup wakeup) {
            deviations().plan(wakeup);
        } else if (action instanceof Postpone postpone) {
            deviations().plan(postpone);
        } else if (((Effect) action).mayMiss()) {
            ((Effect) action).applyTo(this);
        } else {
            marks.refresh();
            ((Effect) action).applyTo(this);
        }
    }

    private List<Node> leadersOfPlatform() {
        return system.leaders().stream().map(this::node).filter(Objects::nonNull).toList();
    }

    /** Records a fact about a running member of a Raft. */
    public void report(Node member, RaftReport.Kind kind, long number, Object value) {
        RaftReport report = new RaftReport(member.index(), member.incarnation(), kind, number, value);
        // A library may repeat its role in each status report.
        boolean isNews =
                log().notes().areWanted() && (kind == RaftReport.Kind.APPLIED || !raftReports.contains(report));
        raftReports.add(report);
        if (isNews) {
            report.action(cluster::text).ifPresent(action -> {
                log().notes().add(Note.Kind.CHANGE, action, report.subject());
                log().notes().addWriter(action, report.subject());
            });
        }
        if (kind == RaftReport.Kind.LEADS) {
            leadership.report(member, number);
        }
    }

    public FaultModel faultModel() {
        return faultModel;
    }

    public LeaderTracker leadership() {
        return leadership;
    }

    /** Returns the read-only view of the system that invariants check. */
    public Cluster cluster() {
        return cluster;
    }

    @Nullable
    NodeView view(int index) {
        Node node = nodes.all().get(index);
        if (node != viewed) {
            view = node.up() ? system.view(node) : null;
            viewed = node;
        }
        return view;
    }

    /** Returns the interface for injecting commands and faults. */
    public Operator operator() {
        return operator;
    }

    /** Ends the faults of the current step and discards the caches. May be called repeatedly. */
    public void endStep() {
        if (!threads().isHandingOver()) {
            context.end();
            threads().endStep();
            pendingEvents.endStep();
            preemptions.endStep();
            viewed = null;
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

    /** Records a violation that has just occurred if a known defect excuses it, and returns true in that case. */
    public boolean excuse(Violation violation) {
        Optional<KnownDefect> defect = system.excuse(violation);
        defect.ifPresent(cause -> failures.found(new Finding(violation.causedBy(cause), Finding.Weight.EXCUSED, "")));
        return defect.isPresent();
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

    public NodeSet nodeSet() {
        return nodes;
    }

    /** Returns the number of armed timers. */
    public int timerCount() {
        return timers.size();
    }

    /** Returns the i-th armed timer, in an order that is the same in every run. */
    public Timer timer(int i) {
        return timers.get(i);
    }

    /** Returns the time of the application's last timer that is due by a limit, or 0. */
    public long lastApplicationTimerBy(long limitNanos) {
        return timers.lastOfApplicationBy(limitNanos);
    }

    /** Returns the slow timers that have yet to fire. */
    public List<SlowTimer> slowTimers() {
        return timers.slow(nowNanos());
    }

    /** Returns a remark for each kind of slow timer that has fired, and for each that has yet to fire. */
    public List<Remark> timerRemarks() {
        return Stream.concat(
                slowTimers().stream().map(timer -> new Remark(Remark.Topic.TIMER_ARMED, timer.name())),
                timers.slowFired(nowNanos()).stream().map(name -> new Remark(Remark.Topic.TIMER_FIRED, name)))
                .distinct().sorted().toList();
    }

    /** Returns all armed timers. */
    public List<Timer> armed() {
        return timers.all();
    }

    /** Returns the messages, timers and tasks that are ready to run on their nodes, oldest first. */
    public List<Pending> ready() {
        return pendingEvents.ready();
    }

    /** Returns the date at which the wall clocks start: the date in the options, or else the target's own. */
    public StartDate beginsAt(StartDate preferred) {
        return Objects.requireNonNullElse(options.timing().beginsAt(), preferred);
    }

    /** Returns true if messages and timers follow simulated time. */
    public boolean simulated() {
        return model().isSimulated();
    }

    public TimeModel model() {
        return pendingEvents.time();
    }

    /** Returns the time model. Valid only if time is {@linkplain #simulated simulated}. */
    public SimulatedTime time() {
        return (SimulatedTime) model();
    }

    public PhaseView phases() {
        return phases;
    }

    /** Returns true in the first execution of a search, when there is no evidence yet that the system can start. */
    public boolean isFirstExecution() {
        return position == SearchPosition.FIRST;
    }

    /** Returns true if each of the application's running processes would pass a readiness probe. */
    public boolean isServing() {
        return nodes().stream().allMatch(node -> node.isServer() || passesProbe(node));
    }

    /** See {@link Cluster#isReady}. */
    public boolean isReady(Node node) {
        return node.up() && !terminated(node) && passesProbe(node);
    }

    private static boolean passesProbe(Node node) {
        return !(node.handle() instanceof NodeProcess process) || process.isServing();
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

    public long nowNanos() {
        return context.nowNanos();
    }

    /** Returns the index of the node that ran in the last step, or -1. */
    public int acted() {
        return context.acted();
    }

    /** Returns the first uncontrolled behavior of the target, or null. */
    public @Nullable UncontrolledBehavior uncontrolled() {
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

    public LoggedExceptions loggedExceptions() {
        return exceptions;
    }

    /** See {@link TargetSystem#attachment}. */
    public <T> Optional<T> attachment(Class<T> type) {
        return system.attachment(type);
    }

    /** Returns true if a message, timer or task is still pending. */
    public boolean isPending(Pending pending) {
        return pendingEvents.contains(pending);
    }

    public int size() {
        return nodes.all().size();
    }

    public String name(int node) {
        return nodes.all().get(node).name();
    }

    public List<ClientEvent> clients() {
        return clients.events();
    }

    /** Returns the number of steps up to the first command. */
    public long stepsUntilFirstCommand() {
        return clients.stepsBeforeFirst();
    }

    /** Returns true if no fault has happened. This is for reports; see {@link Excuses} for what a fault explains. */
    public boolean faultFree() {
        return failures.faultFree();
    }

    /** Returns the node with the given name, or null. */
    public @Nullable Node node(String name) {
        return endpoints.node(name);
    }

    /** Returns a node that is known to exist, such as one named by an action that is possible. */
    public Node requireNode(String name) {
        return Objects.requireNonNull(node(name), name);
    }

    /** Returns the channel between two endpoints, or null if none has been used yet. */
    public @Nullable Channel channel(String from, String to) {
        return endpoints.channel(from, to);
    }

    /** Returns the client with the given name. Creates it if it does not exist. */
    public Endpoint client(String name) {
        return endpoints.getOrAdd(name, null);
    }

    /**
     * Returns true if the outcome can change when a timer expires now and is handled later. That is the case if another
     * message can reach the actor in between, and the timer's message survives cancellation.
     */
    public boolean mayExpire(Timer timer) {
        if (!timer.outlivesCancelling()) {
            return false;
        }
        for (int i = 0; i < network.activeCount(); i++) {
            if (network.active(i).to() == timer.owner()) {
                return true;
            }
        }
        return false;
    }

    public LoadGenerator load() {
        return load;
    }

    public Census census() {
        return census;
    }
}

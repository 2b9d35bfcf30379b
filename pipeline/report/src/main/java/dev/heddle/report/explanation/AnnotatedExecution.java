package dev.heddle.report.explanation;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.replay.ReplayCost;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.run.trace.NodeChange;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.CallPoint;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.FaultLog;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import dev.heddle.minimizer.EventShape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The record of an execution with the {@linkplain Note notes} on its steps. Steps are identified by their index. */
public final class AnnotatedExecution implements StepListener {
    /** The maximum number of recorded steps, which keeps their notes from exhausting memory. */
    private static final int MAX_STEPS = 300_000;

    /** The number of equal messages or timers from which they count as routine. */
    private static final int ROUTINE_OCCURRENCE = 4;

    private final ExecutionRecorder recorder = new ExecutionRecorder();
    private final Monitor monitor;
    private final Schedule schedule;
    private final ClientOperations operations = new ClientOperations();
    private final List<Set<String>> parties = new ArrayList<>();
    private final List<LogRecorder.Footprint> footprints = new ArrayList<>();
    /** The nodes that have led, by the simulated time from which they did. */
    private final NavigableMap<Long, String> leaders = new TreeMap<>();
    /** The calls that the faults of the schedule name. */
    private final Map<Event, CallPoint> calls = new HashMap<>();
    private final List<List<Note>> notes = new ArrayList<>();
    private final List<StepId> ids = new ArrayList<>();
    private final Map<ReadValue, String> readings = new HashMap<>();
    /** The note ids of the values that the property reads. */
    private final Set<String> readIds = new HashSet<>();
    private final Map<Event, Creation> origins = new HashMap<>();
    /** The steps of the commands that have no reply so far, keyed by operation. */
    private final Map<Integer, Integer> unanswered = new TreeMap<>();
    /**
     * The step in which each effect occurred. A message to an actor that has not started is created long after it is
     * sent.
     */
    private final Map<Clause, Integer> actions = new HashMap<>();
    private final Map<String, String> shortNames = new HashMap<>();
    private final Map<String, Integer> incarnations = new HashMap<>();
    private final BitSet ofServers = new BitSet();
    private final BitSet ofClients = new BitSet();
    private final BitSet ofServices = new BitSet();
    private final BitSet toServices = new BitSet();
    /** The client of each request that a command has begun, and the request that has caused each step. */
    private final Map<ClientRequest, String> clients = new HashMap<>();
    private final Map<Integer, Reply> replies = new HashMap<>();
    private final List<ClientRequest> requests = new ArrayList<>();
    /** The fault of each step that waits for a message to hit. */
    private final Map<Integer, FaultLog.Injected> injected = new HashMap<>();

    /** The threads of the data race or the deadlock that the execution has run into. */
    private final Set<String> contenders = new LinkedHashSet<>();

    /** The text of each request that has no reply so far, and the last two that were open at once, by step. */
    private final Map<Integer, String> open = new LinkedHashMap<>();
    private final NavigableMap<Integer, List<String>> overlaps = new TreeMap<>();

    private int clientEvents;
    private long startCost;
    private ExecutionRecord record;
    private Set<String> runners;

    /**
     * The creation of a message, timer or task.
     *
     * @param delayNanos the delay of a timer, or else 0
     */
    record Creation(int step, Note.Site site, long delayNanos, Traits traits) {
        static final Creation NONE = new Creation(-1, Note.Site.NONE, 0, Traits.NONE);
    }

    /** @param service true for an exchange with a journal, a database or a service */
    record Traits(boolean periodic, boolean internal, boolean service, boolean protocol) {
        static final Traits NONE = new Traits(false, false, false, false);
    }

    /** @param monitor a monitor of the violated property that is used for nothing else */
    public AnnotatedExecution(Monitor monitor, Schedule schedule) {
        this.monitor = monitor;
        this.schedule = schedule;
        schedule.events()
                .forEach(event -> At.pointOf(event).ifPresent(point -> calls.put(At.withoutCall(event), point)));
    }

    @Override
    public boolean recordsLog() {
        return true;
    }

    @Override
    public void begins(World world) {
        world.log().notes().begin(true, "");
    }

    @Override
    public void stepped(Action action, World world) {
        if (size() == MAX_STEPS) {
            world.log().notes().begin(false, "");
            return;
        }
        recorder.stepped(action, world);
        startCost = ReplayCost.ofStart(world);
        List<Note> own = new ArrayList<>(world.log().notes().take());
        own.stream().filter(note -> note.kind() == Kind.CREATION).forEach(note -> addOrigin(note, world.history()));
        Node acting = world.acted() < 0 ? null : world.nodes().get(world.acted());
        ofServices.set(size(), acting != null && acting.isService());
        ofClients.set(size(), acting != null && acting.isClient());
        boolean isForServer = action instanceof Pending step && step.receiver().isInBlackBox();
        if (acting != null && (acting.isBlackBox() || isForServer)) {
            ofServers.set(size());
            own.removeIf(note -> note.kind() != Kind.LOSS && note.kind() != Kind.COMPLETION);
        }
        own.stream().filter(note -> note.kind() == Kind.ACTION).forEach(note -> actions.put(note.clause(), size()));
        if (world.acted() >= 0) {
            own.addAll(0, fieldChanges(recorder.last().node(), world, own));
            addReadChanges(recorder.last().node(), world, own);
        }
        while (clientEvents < world.clients().size()) {
            addClientEvent(world.clients().get(clientEvents));
            clientEvents++;
        }
        addContenders(world.cluster());
        if (action instanceof Intervention) {
            addInjectedFault(world.port().calls().faults().all());
        }
        addRequest(action, world);
        operations.read(world, size());
        parties.add(Parties.ofStep(world, own));
        footprints.add(LogRecorder.Footprint.of(world));
        addLeader(world);
        ids.add(action instanceof Pending pending ? pending.id() : null);
        notes.add(own);
        assert ids.size() == size() && requests.size() == size() : "each step has one id and one request";
    }

    private void addLeader(World world) {
        String last = leaders.isEmpty() ? "" : leaders.lastEntry().getValue();
        String mark = world.leadership().isInferred() ? OperationTimeline.INFERRED : "";
        world.leadership().leaders().stream().limit(1).map(leader -> leader.name() + mark)
                .filter(leader -> !leader.equals(last))
                .forEach(leader -> leaders.put(world.nowNanos() - World.EPOCH_NANOS, leader));
    }

    public Schedule schedule() {
        return schedule;
    }

    ClientOperations operations() {
        return operations;
    }

    /** Returns the {@link Parties} that run in a step. */
    Set<String> parties(int step) {
        return parties.get(step);
    }

    List<LogRecorder.Footprint> footprints() {
        return footprints;
    }

    NavigableMap<Long, String> leaders() {
        return leaders;
    }

    private void addClientEvent(ClientEvent event) {
        if (event instanceof ClientEvent.Replied replied) {
            replies.put(size(), replied.reply());
        }
        if (event instanceof ClientEvent.Invoked) {
            unanswered.put(event.operation(), size());
        } else {
            unanswered.remove(event.operation());
        }
        addOverlap(event);
    }

    private void addInjectedFault(List<FaultLog.Injected> soFar) {
        if (!soFar.isEmpty()) {
            injected.put(size(), soFar.getLast());
        }
    }

    private void addOverlap(ClientEvent event) {
        if (event instanceof ClientEvent.Replied) {
            open.remove(event.operation());
        } else if (!event.begins(ClientEvent.Role.SESSION) && !open.containsKey(event.operation())) {
            open.values().stream().reduce((earlier, later) -> later)
                    .ifPresent(other -> overlaps.put(size(), List.of(other, event.text())));
            open.put(event.operation(), event.text());
        }
    }

    /** Describes the last two requests up to a step that were under way at once. One-way messages do not count. */
    Optional<String> overlapBefore(int step) {
        Map.Entry<Integer, List<String>> latest = overlaps.floorEntry(step);
        if (latest == null) {
            return Optional.empty();
        }
        List<String> pair = latest.getValue();
        boolean areOneWay = open.values().containsAll(pair);
        if (areOneWay || step(step).nanos() == Event.UNTIMED) {
            return Optional.empty();
        }
        return Optional.of(Secrets.mask(Excerpt.ofValue(pair.get(0)) + " overlaps " + Excerpt.ofValue(pair.get(1))));
    }

    private void addContenders(Cluster cluster) {
        if (cluster.deadlock() != null) {
            contenders.addAll(cluster.deadlock().description().subjects());
        }
        if (cluster.race() != null) {
            cluster.race().sides().forEach(side -> contenders.add(side.thread()));
        }
    }

    Set<String> contenders() {
        return contenders;
    }

    /** Returns the client's request that has caused a step. */
    public ClientRequest request(int step) {
        return requests.get(step);
    }

    /** Returns the message or the exchange that the fault in a step hits, if it has found one. */
    Optional<Event> hitBy(int step) {
        return Optional.ofNullable(injected.get(step)).flatMap(FaultLog.Injected::hit).map(Pending::toEvent);
    }

    /** Returns true if a request has had no reply when the violation occurs, and the violation is about no value. */
    boolean endsUnanswered(Violation violation) {
        if (unanswered(violation) >= 0) {
            return true;
        }
        return !open.isEmpty() && readIds.isEmpty();
    }

    private void addRequest(Action action, World world) {
        if (recorder.last().event() instanceof Command command) {
            requests.add(world.port().calls().latestRequest());
            clients.put(world.port().calls().latestRequest(), command.client());
        } else {
            requests.add(action instanceof Pending step ? step.request() : ClientRequest.NONE);
        }
    }

    /** Returns the last reply that a client gets in a step. */
    public Optional<Reply> replyIn(int step) {
        return Optional.ofNullable(replies.get(step));
    }

    /** Returns the steps in which a client sends a command, and those that its commands are known to cause. */
    public IntStream stepsCausedBy(String client) {
        return IntStream.range(0, size()).filter(step -> client.equals(clients.get(requests.get(step))));
    }

    private void addOrigin(Note creation, History history) {
        Pending created = history.created().get(Integer.parseInt(creation.about()));
        if (created.isInternal() && (created.isServiceExchange() || created.receiver().node().isService())) {
            toServices.set(size());
        }
        String receiver = shortNames.computeIfAbsent(created.receiver().name(), ShortForms::name);
        Integer sent = actions.remove(Clause.send(created.text(), receiver));
        Traits traits = new Traits(created instanceof Timer timer && timer.isPeriodic(), created.isInternal(),
                created.isServiceExchange(), created.isProtocol());
        origins.put(created.toEvent(),
                new Creation(sent == null ? size() : sent, creation.site(), creation.nanos(), traits));
    }

    private List<Note> fieldChanges(NodeChange node, World world, List<Note> others) {
        NodeView view = world.cluster().view(world.acted());
        if (view == null) {
            return List.of();
        }
        Node acting = world.nodes().get(world.acted());
        Integer lastIncarnation = incarnations.put(acting.name(), acting.incarnation());
        boolean restarted = lastIncarnation != null && lastIncarnation != acting.incarnation();
        if (restarted && acting.host().isProcess() && node.before().up()) {
            // A process exposes its state a few steps after it starts. These are not changes to the old one's fields.
            return List.of(new Note(Kind.EVENT, Clause.of("is up again as a new process"), "", Note.Site.NONE));
        }
        if (node.before() == null) {
            return List.of();
        }
        return node.fields().stream()
                .map(change -> restarted ? ChangeWords.afterRestart(change) : ChangeWords.note(change, view, others))
                .filter(change -> !change.clause().isEmpty()).toList();
    }

    /** Adds the changes to the values that the property reads. A database changes after its statement has run. */
    private void addReadChanges(NodeChange node, World world, List<Note> others) {
        List<Note> changes = new ArrayList<>();
        monitor.readings(world.cluster()).forEach((read, value) -> {
            String before = readings.put(read, value);
            boolean hasChanged = before != null && !before.equals(value);
            if (hasChanged && isChangedByStep(read, node, world) && !showsInFields(value, node)) {
                Note change = ChangeWords.note(read, before, value, others);
                readIds.add(change.about());
                changes.add(change);
            }
        });
        changes.removeIf(change -> change.clause().isEmpty());
        boolean runsSql = others.stream().anyMatch(note -> note.clause().is(Clause.Type.SQL_STATEMENT));
        others.addAll(runsSql ? others.size() : 0, changes);
    }

    /** A property stops reading while a node is down, so it may see another node's change late. */
    private static boolean isChangedByStep(ReadValue read, NodeChange node, World world) {
        Node holder = world.node(read.node());
        if (holder == null) {
            return true;
        }
        // The change of a field has a note already.
        return holder.index() == world.acted() && !node.after().fields().containsKey(read.key());
    }

    private static boolean showsInFields(String value, NodeChange node) {
        return node.fields().stream().anyMatch(field -> String.valueOf(field.after()).contains(value));
    }

    /** Returns the plain record. The execution must have ended. */
    ExecutionRecord record() {
        if (record == null) {
            record = recorder.record();
        }
        return record;
    }

    public int size() {
        return notes.size();
    }

    /** Returns the {@link ReplayCost}. */
    long cost() {
        // The containers of a test are not nodes, so only their steps reveal them.
        return size() + (ofServers.isEmpty() ? startCost : ReplayCost.SERVER_START_STEPS);
    }

    public StepRecord step(int step) {
        return record().steps().get(step);
    }

    public Event event(int step) {
        return step(step).event();
    }

    /** Returns the last step with the given event, or -1. */
    int indexOf(Event event) {
        return IntStream.range(0, size()).filter(step -> event(step).equals(event) || step(step).scheduled()
                .equals(At.withoutCall(event))).max().orElse(-1);
    }

    /** Returns the call that the fault in a step hits, if the schedule names it. */
    Optional<CallPoint> callOf(int step) {
        return Optional.ofNullable(calls.get(step(step).scheduled()));
    }

    List<Note> notes(int step) {
        return notes.get(step);
    }

    Note.Site locationOfThrow(int step) {
        return notes(step).stream().filter(note -> note.kind() == Kind.THROW).map(Note::site).findFirst()
                .orElse(Note.Site.NONE);
    }

    /** Returns the library methods in which a step is preempted, if it is. */
    Optional<String> libraryStack(int step) {
        return notes(step).stream().filter(note -> note.about().equals(Note.LIBRARY_STACK)).map(Note::value).findAny();
    }

    /** Returns the requests with which the recovery phase has probed the system, except for the last of each kind. */
    Set<ClientRequest> repeatedProbes() {
        Set<ClientRequest> repeated = new HashSet<>();
        Map<List<String>, ClientRequest> latest = new HashMap<>();
        IntStream.range(0, size()).dropWhile(step -> !(event(step) instanceof BeginRecovery)).forEach(step -> {
            if (event(step) instanceof Command probe && !step(step).chosen()) {
                ClientRequest earlier = latest.put(List.of(probe.node(), probe.text()), request(step));
                if (earlier != null && earlier.hasReply()) {
                    repeated.add(earlier);
                }
            }
        });
        return repeated;
    }

    boolean has(int step, Kind kind) {
        return notes(step).stream().anyMatch(note -> note.kind() == kind);
    }

    /** Returns the name of each step in a test's default schedule, or null. */
    List<StepId> ids() {
        return ids;
    }

    Creation origin(Event event) {
        return origins.getOrDefault(EventShape.handover(event), Creation.NONE);
    }

    public Traits traits(Event event) {
        return origin(event).traits;
    }

    /** Returns true for an exchange with a journal or a service that has no node. */
    public boolean isExternal(Event event) {
        return event.delivery() instanceof Run && traits(event).service && !traits(event).internal;
    }

    /** Returns true for a periodic timer, and for a message or timer that occurs repeatedly. */
    boolean isRoutine(Event event) {
        Event again = null;
        if (event.delivery() instanceof Deliver deliver) {
            Event.Envelope message = deliver.message();
            again = new Deliver(new Event.Envelope(message.from(), message.to(), message.text(), ROUTINE_OCCURRENCE));
        } else if (event.delivery() instanceof Fire fire) {
            again = new Fire(fire.owner(), fire.timer(), ROUTINE_OCCURRENCE);
        }
        return traits(event).periodic() || origins.containsKey(again);
    }

    /** Returns true if a step fires a {@linkplain #isRoutine routine} timer. */
    boolean isRoutineTimer(int step) {
        return event(step) instanceof Fire fire && isRoutine(fire);
    }

    /** Returns the step that created the message, timer or task that a step handles, or -1. */
    int cause(int step) {
        return origin(event(step)).step();
    }

    /** Returns a step, its cause, the cause of that, and so on. */
    IntStream causes(int step) {
        return IntStream.iterate(step, known -> known >= 0 && known < size(),
                known -> Math.min(cause(known), known - 1));
    }

    /** Returns the actor, thread, node or client of a step, as schedules name it, or an empty string. */
    String owner(int step) {
        Handover handover = EventShape.handover(event(step));
        if (handover != null && step(step).node() != null) {
            if (!(handover instanceof Deliver)) {
                return handover.owner();
            }
            // A message from another node is addressed to the receiving node, so take the actor from the step's notes.
            return notes(step).stream().filter(note -> note.kind() == Kind.ACTOR).map(Note::about).findFirst()
                    .orElse(handover.owner());
        }
        if (event(step) instanceof Command command) {
            return command.client();
        }
        if (step(step).node() == null) {
            return "";
        }
        // A start or a crash may also run the watchers on other nodes.
        List<String> named = event(step).nodes();
        return named.size() == 1 ? named.get(0) : step(step).nodeName();
    }

    /** Returns the first step of the pool task that a step starts, or resumes after a preemption; otherwise -1. */
    int task(int step) {
        int first = step;
        while (event(first) instanceof Run run && run.resumesAt() != null && cause(first) >= 0) {
            first = cause(first);
        }
        return event(first) instanceof Run run && run.kind() == TaskKind.FUTURE ? first : -1;
    }

    /** Returns the name of an actor or thread. Machinery that never runs application code counts as its node. */
    public String name(String owner) {
        if (runners == null) {
            runners = IntStream.range(0, size()).filter(this::runsApplication).mapToObj(this::owner)
                    .collect(Collectors.toSet());
        }
        return runners.contains(owner) ? ShortForms.uniqueName(owner) : ShortForms.name(owner);
    }

    boolean runsApplication(int step) {
        return step < size() && notes(step).stream().anyMatch(note -> !note.location().isEmpty());
    }

    /** Returns false if the last steps were not recorded. */
    boolean isComplete() {
        return size() < MAX_STEPS;
    }

    /** Returns the label for a pool task, with a number if its actor has several. */
    String nameOfTask(Run task) {
        return origins.containsKey(new Run(task.owner(), task.task(), 2)) ? "task " + task.occurrence() : "a task";
    }

    /** Returns the prefix for the name of a step's actor: the task's label, if the step is a task. */
    String prefix(int step) {
        if (task(step) < 0) {
            return has(step, Kind.TASK) && runsApplication(step) ? "a task of " : "";
        }
        // A reply completes an ask, whose callbacks are the asking actor's code.
        Run task = (Run) event(task(step));
        return nameOfTask(task)
                + (StepEffects.SENDING.matcher(origin(task).site.callee()).matches() ? " triggered by " : " of ");
    }

    /** Returns true for a server step. Only its effects on clients and on the property are shown. */
    boolean isOfServer(int step) {
        return ofServers.get(step);
    }

    /** Returns true for a step on the machine of a client that is written as code. */
    boolean isOfClient(int step) {
        return ofClients.get(step);
    }

    /**
     * Returns true if a step calls a service or receives its reply. The service's own step shows what the call does.
     */
    boolean callsService(int step) {
        Traits waking = cause(step) < 0 ? Traits.NONE : traits(event(cause(step)));
        return toServices.get(step) || (waking.internal && waking.service);
    }

    /** Returns the node of a step or, for a service step, the node whose request caused it. */
    String caller(int step) {
        return step(causes(step).dropWhile(ofServices::get).findFirst().orElse(step)).nodeName();
    }

    /** Returns true for a command, a fault, or a recovery phase that heals the network. */
    boolean isIntervention(int step) {
        Event event = event(step);
        if (!(event instanceof Event.External) || isAnnouncement(event)) {
            return false;
        }
        if (event instanceof NextRound || event instanceof Boot) {
            return false;
        }
        boolean heals = event instanceof BeginRecovery && step > 0 && !step(step - 1).cuts().isEmpty();
        return !event.last() || heals;
    }

    /** Returns the steps other than those that only announce a change to a later step. */
    IntStream performed() {
        return IntStream.range(0, size()).filter(step -> !isAnnouncement(event(step)));
    }

    private static boolean isAnnouncement(Event event) {
        return event instanceof Preempt || event instanceof Postpone || event instanceof SpuriousWakeup;
    }

    /** Returns true if a step delivers a message or a call that was sent over a second ago. */
    boolean isOverdue(int step) {
        boolean isMessage = event(step) instanceof Deliver && !traits(event(step)).protocol;
        if (!isMessage && !isExternal(event(step))) {
            return false;
        }
        int sent = cause(step);
        if (sent < 0 || isIntervention(sent)) {
            return false;
        }
        return step(step).nanos() - step(sent).nanos() > TimeUnit.SECONDS.toNanos(1);
    }

    /** Returns true for a fault, for the end of one, and for a call that a fault hits. */
    boolean isFault(int step) {
        boolean isScheduledFault = isIntervention(step) && !event(step).faultFree();
        return isScheduledFault || has(step, Kind.FAILED_CALL);
    }

    /** Returns true for a fault, but not for its end. */
    boolean beginsFault(int step) {
        Event event = event(step);
        boolean isRepair = event instanceof Recover || event instanceof BeginRecovery
                || (event instanceof ExternalAction action && action.isRepair());
        return isIntervention(step) && !event.faultFree() && !isRepair;
    }

    /** Returns the step of the unanswered command that a violation refers to, or -1 if there is none. */
    int unanswered(Violation violation) {
        int step = unanswered.getOrDefault(violation.evidence().operation(), -1);
        return step >= 0 && event(step) instanceof Command ? step : -1;
    }

    /** Returns true if a note is about a change to a value that the violation shows, or that its property reads. */
    boolean isShownBy(Violation violation, Note change) {
        if (change.kind() != Kind.CHANGE) {
            return false;
        }
        List<String> shown = violation.evidence().values();
        return isRead(change) || shown.contains(change.about()) || shown.equals(change.clause().values());
    }

    /** Returns true if the violated property is known to read a changed value. */
    boolean isRead(Note change) {
        return change.kind() == Kind.CHANGE && readIds.contains(change.about());
    }

    /** Returns true for a step of a process's main thread, which has the name of its node. */
    boolean isOfMainThread(int step) {
        boolean wakesUp =
                event(step) instanceof Fire fire && (fire.kind() == TimerKind.MAIN || fire.kind() == TimerKind.WAKE_UP);
        boolean resumes = event(step) instanceof Run || wakesUp;
        return resumes && record().nodes().contains(owner(step));
    }

    boolean isOfService(int step) {
        return ofServices.get(step);
    }

    /** Returns the step in which a violation occurred. A test keeps running after it fails, to clean up. */
    int end(Violation violation) {
        // The other JVMs of a multi-JVM spec may fail later, at the same line.
        return IntStream.range(0, size()).filter(step -> notes(step).stream().anyMatch(note -> fails(note, violation)))
                .filter(step -> violation.nodes().isEmpty() || violation.nodes().contains(Event.nodeOf(owner(step))))
                .max().orElse(size() - 1);
    }

    static boolean fails(Note note, Violation violation) {
        return note.kind() == Kind.FAILURE && note.value().equals(violation.kind());
    }
}

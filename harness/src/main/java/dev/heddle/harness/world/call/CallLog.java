package dev.heddle.harness.world.call;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.StepContext;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.NodeDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The place where adapters report calls. Every scenario in simulated time keeps its calls, so that a schedule can name
 * those that its faults hit. Identifying a call is slow, so that waits until a listener or a schedule needs it.
 *
 * <p>Messages, replies and disk writes are kept only for processes. For plain actors, they are most of the steps.
 */
public final class CallLog {
    /** The limits that keep the stacks of a busy execution from exhausting memory. */
    private static final int MAX_KEPT = 50_000;
    private static final int MAX_WRITES_PER_STEP = 200;
    /** The longest time that a library is assumed to take before it makes a call for the application. */
    private static final long TRIGGER_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The time after a command in which all steps are searched for application code. */
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final Set<String> LOGGER_METHODS = Set.of("trace", "debug", "info", "warn", "warning", "error");
    private static final Supplier<CallStack> NO_STACK = () -> CallStack.EMPTY;

    private final StepContext context;
    private final History history;
    private final boolean simulated;
    private final FaultLog faults = new FaultLog();
    private final CallNumbers numbers = new CallNumbers();
    private final List<Call> numbered = new ArrayList<>();
    private final List<Call> unnumbered = new ArrayList<>();
    private final Map<Integer, ClientRequest> openRequests = new HashMap<>();
    private final Map<String, Trigger> triggers = new HashMap<>();
    private final Map<String, Long> sessionNanos = new HashMap<>();
    private Supplier<Supplier<CallStack>> stacks = () -> NO_STACK;
    private Optional<Consumer<Call>> listener = Optional.empty();
    private Function<String, Optional<String>> knownKinds = text -> Optional.empty();
    private boolean tracesTriggers;
    private ClientRequest latest = ClientRequest.NONE;
    private long requestNanos;

    private record Trigger(String location, long nanos) {}

    /** @param simulated true in simulated time */
    public CallLog(StepContext context, History history, boolean simulated) {
        this.context = context;
        this.history = history;
        this.simulated = simulated;
    }

    /** Sets the function that captures the calling thread's stack, and returns the code that decodes it. */
    public void locateBy(Supplier<Supplier<CallStack>> function) {
        stacks = function;
    }

    /** Sets the function that finds a command's kind among those of the workload. */
    public void classifyBy(Function<String, Optional<String>> function) {
        knownKinds = function;
    }

    /** Returns the kind of a command or of a session's call. */
    public String kindOf(String request) {
        return Secrets.mask(knownKinds.apply(request).orElseGet(() -> RequestKinds.of(request)));
    }

    /**
     * Sets the listener for the rest of the execution.
     *
     * @param withTriggers true to find the {@linkplain Call#trigger triggers} too, which slows down every step
     */
    public void listen(Consumer<Call> calls, boolean withTriggers) {
        listener = Optional.of(calls);
        tracesTriggers = withTriggers;
    }

    public void stopListening() {
        listener = Optional.empty();
        tracesTriggers = false;
    }

    /** Begins an execution. */
    public void reset(List<Node> nodes) {
        stopListening();
        faults.clear();
        numbers.clear();
        numbered.clear();
        unnumbered.clear();
        openRequests.clear();
        triggers.clear();
        sessionNanos.clear();
        latest = ClientRequest.NONE;
        requestNanos = 0;
        if (simulated) {
            nodes.forEach(node -> node.disk().observe(new Writes(node)));
        }
    }

    /** Returns false if adapters need not report calls: in asynchronous time, and for existing tests. */
    public boolean isWanted() {
        return simulated && !context.deviations().areEnabled();
    }

    private boolean wantsEffectsOf(Node node) {
        return isWanted() && (listener.isPresent() || node.host().isProcess());
    }

    public FaultLog faults() {
        return faults;
    }

    /** Returns the calls that have been kept, in order. */
    public List<Call> all() {
        numberAll();
        return Collections.unmodifiableList(numbered);
    }

    private void numberAll() {
        for (Call call : unnumbered) {
            if (!isLogging(call)) {
                numbers.assign(call);
                numbered.add(call);
            }
        }
        unnumbered.clear();
    }

    private static boolean isLogging(Call call) {
        return call.parties().write() != null && LOGGER_METHODS.contains(call.stack().callee());
    }

    /** Reports a call by the running code. The peer is null for a service without a node. */
    public Call add(Node caller, Node peer, CallPurpose purpose) {
        return add(caller, peer, purpose, true);
    }

    private Call add(Node caller, Node peer, CallPurpose purpose, boolean keep) {
        Call.Parties parties = new Call.Parties(caller.name(), peer == null ? null : peer.name(), null);
        boolean toApplication = peer != null && !peer.isServer();
        boolean ofApplication = caller.isClient() ? toApplication : !caller.isServer();
        if (!caller.up() || !ofApplication) {
            return new Call(parties, purpose, NO_STACK, this);
        }
        Call call = new Call(parties, purpose, stacks.get(), this);
        publish(call, keep);
        return call;
    }

    private void publish(Call call, boolean keep) {
        boolean kept = keep && numbered.size() + unnumbered.size() < MAX_KEPT;
        if (listener.isEmpty()) {
            if (kept) {
                unnumbered.add(call);
            }
        } else if (!isLogging(call)) {
            numberAll();
            numbers.assign(call);
            if (kept) {
                numbered.add(call);
            }
            listener.get().accept(call);
        }
    }

    Call.Circumstances circumstances() {
        return new Call.Circumstances(faults.now(), request(), request().isOpen(), latest);
    }

    /** Returns the request that the running code works for. */
    public ClientRequest request() {
        return context.request();
    }

    /** Reports that the running code works for a request from now on. */
    public void workFor(ClientRequest request) {
        context.workFor(request);
    }

    /** Reports that a client begins an operation. The rest of the step works for it. */
    public void requested(int operation, String text) {
        if (isWanted()) {
            requestNanos = context.nowNanos();
            latest = new ClientRequest(latest.number() + 1, () -> kindOf(text), requestNanos);
            openRequests.put(operation, latest);
            workFor(latest);
        }
    }

    /** Reports that a node replies to a client's operation. Only the first reply counts. */
    public void replied(Node node, int operation) {
        ClientRequest request = openRequests.remove(operation);
        if (request == null) {
            return;
        }
        request.answer(context.nowNanos());
        if (wantsEffectsOf(node) && !node.isServer()) {
            ClientRequest current = request();
            workFor(request);
            Call.Parties parties = new Call.Parties(node.name(), null, null);
            publish(new Call(parties, CallPurpose.ofReplyTo(request.kind()), NO_STACK, this).asReplyToClient(),
                    node.host().isProcess());
            workFor(current);
        }
    }

    String triggerOn(String node) {
        Trigger trigger = triggers.get(node);
        return trigger == null || context.nowNanos() - trigger.nanos > TRIGGER_NANOS ? "" : trigger.location;
    }

    /** Called for each new message, timer and task. An application message to another node is a call. */
    public void created(Pending pending) {
        faults.created(pending);
        if (tracesTriggers) {
            traceTrigger();
        }
        if (pending instanceof Message message && isCall(message)) {
            Node sender = message.from().node();
            CallPurpose purpose = new CallPurpose(message.kind(), CallPurpose.Consequence.TENTATIVE);
            add(sender, message.to().node(), purpose, sender.host().isProcess()).requestedBy(message);
        }
    }

    private boolean isCall(Message message) {
        Node sender = message.from().node();
        return sender != null && sender != message.to().node() && wantsEffectsOf(sender)
                && !(message instanceof Packet) && !message.isProtocol() && !message.isInternal();
    }

    private void traceTrigger() {
        // The actors of a library also run the application's code, such as HTTP routes, but mostly for requests.
        boolean mayBeApplication = context.ranApplication() || context.nowNanos() - requestNanos < REQUEST_NANOS;
        String line = mayBeApplication && context.running() != null ? stacks.get().get().location() : "";
        if (!line.isEmpty()) {
            triggers.put(context.running().node().name(), new Trigger(line, context.nowNanos()));
        }
    }

    /** The observer that reports a node's disk writes as calls. */
    private final class Writes implements NodeDisk.Observer {
        private final Node node;
        /** The numbers of operations in the current step, by their ordinals. */
        private final int[] counts = new int[DiskPoint.Operation.values().length];
        private long step;
        private int attempts;
        private DiskPoint previous;

        Writes(Node node) {
            this.node = node;
        }

        @Override
        public void attemptsWrite(String name, boolean fails) {
            forgetEarlierStep();
            attempts++;
            if (fails && isWanted() && node.host().isProcess() && !node.isServer()) {
                // Only a schedule needs a failed write. The sweep could not aim a second fault at it.
                unnumbered.add(write(name, null));
            }
        }

        @Override
        public void completed(DiskPoint.Operation operation, String name) {
            if (!wantsEffectsOf(node) || node.isServer() || !node.up()) {
                return;
            }
            forgetEarlierStep();
            DiskPoint point = new DiskPoint(operation, ++counts[operation.ordinal()]);
            boolean keep = node.host().isProcess() && point.count() <= MAX_WRITES_PER_STEP;
            if (keep || listener.isPresent()) {
                publish(write(name, point), keep);
            }
            previous = point;
        }

        private Call write(String name, DiskPoint point) {
            Call.Parties parties = new Call.Parties(node.name(), null, new Call.DiskWrite(point, previous, attempts));
            return new Call(parties, new CallPurpose(name, CallPurpose.Consequence.VISIBLE), stacks.get(),
                    CallLog.this);
        }

        private void forgetEarlierStep() {
            if (step != history.steps()) {
                step = history.steps();
                Arrays.fill(counts, 0);
                attempts = 0;
                previous = null;
            }
        }
    }

    /** Reports that a server waits this long for a silent node before it hands the node's work to another. */
    public void holdsSession(Node node, Duration timeout) {
        sessionNanos.merge(node.name(), timeout.toNanos(), Math::max);
    }

    /** Returns a node's longest {@linkplain #holdsSession session timeout}, or 0. */
    public long sessionNanos(Node node) {
        return sessionNanos.getOrDefault(node.name(), 0L);
    }
}

package dev.heddle.harness.world.call;

import dev.heddle.harness.schedule.SessionPlan;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The place where adapters report calls. Every scenario in simulated time keeps its calls, so that a schedule can name
 * those that its faults hit. Identifying a call is slow, so that waits until a listener or a schedule needs it.
 *
 * <p>Messages, replies and disk writes are kept only for processes. For plain actors, they are most of the steps.
 */
public final class CallLog {
    /** The limit that keeps the stacks of a busy execution from exhausting memory. */
    private static final int MAX_KEPT = 50_000;

    private final StepContext context;
    private final History history;
    private final boolean simulated;
    private final FaultLog faults = new FaultLog();
    private final CallNumbers numbers = new CallNumbers();
    private final List<Call> numbered = new ArrayList<>();
    private final List<Call> unnumbered = new ArrayList<>();
    private final Map<Integer, ClientRequest> openRequests = new HashMap<>();
    private final CallTriggers triggers;
    private final Map<String, Long> sessionNanos = new HashMap<>();
    private Supplier<Supplier<CallStack>> stacks = () -> CallLog::noStack;
    private Optional<Consumer<Call>> listener = Optional.empty();
    private Optional<Consumer<Call>> counter = Optional.empty();
    private Function<String, Optional<String>> knownKinds = text -> Optional.empty();
    private boolean tracesTriggers;
    private boolean countsChoices;
    private long randomChoices;
    private ClientRequest latest = ClientRequest.NONE;
    private List<CallId.Route> alwaysKept = List.of();

    /** @param simulated true in simulated time */
    public CallLog(StepContext context, History history, boolean simulated) {
        this.context = context;
        this.history = history;
        this.simulated = simulated;
        triggers = new CallTriggers(context);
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
        if (SessionPlan.parse(request).isPresent()) {
            return "a session";
        }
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

    /** Sets the code that counts the calls for the rest of the execution. It gets them without their numbers. */
    public void countBy(Consumer<Call> calls) {
        counter = Optional.of(calls);
    }

    /** Makes the rest of the execution count the application's {@link #randomChoices}. */
    public void countRandomChoices() {
        countsChoices = true;
    }

    /** Records that a random number is drawn. The test, which is slow, tells if the application chooses with it. */
    public void recordDraw(BooleanSupplier isChoice) {
        if (countsChoices && isChoice.getAsBoolean()) {
            randomChoices++;
        }
    }

    /** Returns a number that grows whenever the application makes a random choice. */
    public long randomChoices() {
        return randomChoices;
    }

    public void stopListening() {
        listener = Optional.empty();
        tracesTriggers = false;
    }

    /** Sets the routes whose calls are kept even in a full log, because a replay looks for them. Survives a reset. */
    public void alwaysKeep(List<CallId.Route> routes) {
        alwaysKept = List.copyOf(routes);
    }

    /** Begins an execution. */
    public void reset(List<Node> nodes) {
        stopListening();
        counter = Optional.empty();
        countsChoices = false;
        faults.clear();
        numbers.clear();
        numbered.clear();
        unnumbered.clear();
        openRequests.clear();
        triggers.clear();
        sessionNanos.clear();
        latest = ClientRequest.NONE;
        if (simulated) {
            nodes.forEach(node -> node.disk().observe(new DiskCalls(node, history, this)));
        }
    }

    /** Returns false if adapters need not report calls: in asynchronous time, and for existing tests. */
    public boolean isWanted() {
        return simulated && !context.deviations().areEnabled();
    }

    boolean wantsEffectsOf(Node node) {
        return isWanted() && (listener.isPresent() || counter.isPresent() || node.host().isProcess());
    }

    /** Returns true if an open request has called a peer, and each such connection has ended without a reply. */
    public boolean hasOnlyFailedCalls(int operation, Node peer) {
        ClientRequest request = openRequests.get(operation);
        List<Call> calls = Stream.concat(numbered.stream(), unnumbered.stream())
                .filter(call -> call.cause() == request && peer.name().equals(call.parties().peer())).toList();
        return !calls.isEmpty() && calls.stream().noneMatch(call -> call.reply() != null || call.isOpen());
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

    private static CallStack noStack() {
        return CallStack.EMPTY;
    }

    private static boolean isLogging(Call call) {
        return call.stack().tool() == CallingTool.LOGGER;
    }

    /** Reports a call by the running code. The peer is null for a service without a node. */
    public Call add(Node caller, @Nullable Node peer, CallPurpose purpose) {
        return add(caller, peer, purpose, true);
    }

    private Call add(Node caller, @Nullable Node peer, CallPurpose purpose, boolean keep) {
        Call.Parties parties = new Call.Parties(caller.name(), peer == null ? null : peer.name(), null);
        boolean toApplication = peer != null && !peer.isServer();
        boolean ofApplication = caller.isClient() ? toApplication : !caller.isServer();
        if (!caller.up() || !ofApplication) {
            return newCall(parties, purpose, CallLog::noStack);
        }
        return report(parties, purpose, keep);
    }

    /** Reports a call. Capturing its stack is slow, so that is skipped if nothing can read it. */
    Call report(Call.Parties parties, CallPurpose purpose, boolean keep) {
        boolean kept = keep && hasRoomFor(parties, purpose);
        boolean isRead = kept || listener.isPresent() || counter.isPresent();
        Call call = newCall(parties, purpose, isRead ? stacks.get() : CallLog::noStack);
        counter.ifPresent(calls -> calls.accept(call));
        publish(call, kept);
        return call;
    }

    /** Keeps a call without telling the listener. */
    void keepUnheard(Call.Parties parties, CallPurpose purpose) {
        if (hasRoomFor(parties, purpose)) {
            unnumbered.add(newCall(parties, purpose, stacks.get()));
        }
    }

    private boolean hasRoomFor(Call.Parties parties, CallPurpose purpose) {
        return numbered.size() + unnumbered.size() < MAX_KEPT
                || alwaysKept.stream().anyMatch(route -> route.matches(parties.route(purpose)));
    }

    private void publish(Call call, boolean kept) {
        if (listener.isEmpty()) {
            // Numbering needs the decoded stack, so it waits until the calls are read.
            if (kept) {
                unnumbered.add(call);
            }
            return;
        }
        if (isLogging(call)) {
            return;
        }
        numberAll();
        numbers.assign(call);
        if (kept) {
            numbered.add(call);
        }
        listener.get().accept(call);
    }

    private Call newCall(Call.Parties parties, CallPurpose purpose, Supplier<CallStack> stack) {
        return new Call(parties, purpose, new Call.CallingCode(stack, triggers.on(parties.caller())),
                new Call.Circumstances(faults::now, request(), request().isOpen(), latest));
    }

    /** Returns the request that the running code works for. */
    public ClientRequest request() {
        return context.request();
    }

    /** Returns the last request that any client has sent. */
    public ClientRequest latestRequest() {
        return latest;
    }

    /** Reports that the running code works for a request from now on. */
    public void workFor(ClientRequest request) {
        context.workFor(request);
    }

    /** Reports that a client begins an operation. The rest of the step works for it. */
    public void requested(int operation, String text) {
        if (isWanted()) {
            triggers.requested();
            latest = new ClientRequest(latest.number() + 1, () -> kindOf(text), context.nowNanos());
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
        request.reply(context.nowNanos());
        if (wantsEffectsOf(node) && !node.isServer()) {
            ClientRequest current = request();
            workFor(request);
            Call.Parties parties = new Call.Parties(node.name(), null, null);
            CallPurpose purpose = CallPurpose.ofReplyTo(request.kind());
            Call reply = newCall(parties, purpose, CallLog::noStack).asReplyToClient();
            boolean kept = node.host().isProcess() && hasRoomFor(parties, purpose);
            publish(reply, kept);
            workFor(current);
        }
    }

    /** Called for each new message, timer and task. An application message to another node is a call. */
    public void created(Pending pending) {
        faults.created(pending);
        if (tracesTriggers) {
            triggers.trace(() -> stacks.get().get());
        }
        if (pending instanceof Message message && isCall(message)) {
            Node sender = message.from().requireNode();
            CallPurpose purpose = new CallPurpose(message.kind(), CallPurpose.Consequence.TENTATIVE);
            add(sender, message.to().node(), purpose, sender.host().isProcess()).requestedBy(message);
        }
    }

    private boolean isCall(Message message) {
        Node sender = message.from().node();
        if (sender == null || sender == message.to().node() || !wantsEffectsOf(sender)) {
            return false;
        }
        if (message instanceof Packet) {
            // A connection reports its own calls.
            return false;
        }
        return !message.isProtocol() && !message.isInternal();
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

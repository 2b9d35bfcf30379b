package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.StepContext;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.disk.NodeDisk;
import dev.heddle.harness.world.log.Note;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The place where adapters report calls. Locating a call is slow, so they do so only while there is a listener. */
public final class CallLog {
    /** The number of distinct writes that one source line can have in a step. A loop's later writes count as one. */
    private static final int WRITES_PER_LINE = 3;
    private static final int MAX_ENCRYPTED = 8;

    /** The longest time that a library is assumed to take before it makes a call for the application. */
    private static final long TRIGGER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time after a command in which all steps are searched for application code. */
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final Set<String> LOGGER_METHODS = Set.of("trace", "debug", "info", "warn", "warning", "error");

    private final StepContext context;
    private final History history;
    private final Map<Node, Trigger> triggers = new HashMap<>();
    private final Map<Node, Long> sessionNanos = new HashMap<>();
    private final Map<Object, Integer> countsInStep = new HashMap<>();
    private final Map<Object, Integer> encrypted = new HashMap<>();
    private Supplier<Note.Site> sites = () -> Note.Site.NONE;
    private Consumer<Call> listener;
    private boolean tracesTriggers;
    private long requestNanos;
    private long step;
    private DiskPoint lastWrite;

    private record Trigger(String location, long nanos) {}

    public CallLog(StepContext context, History history) {
        this.context = context;
        this.history = history;
    }

    /** Sets the function that finds the application's innermost line on the calling thread. */
    public void locateBy(Supplier<Note.Site> function) {
        sites = function;
    }

    /** @param withTriggers true to find the {@linkplain Call#trigger triggers} too, which slows down every step */
    public void listen(Consumer<Call> calls, boolean withTriggers) {
        listener = calls;
        tracesTriggers = withTriggers;
    }

    /** Removes the listener, and forgets the execution. */
    public void clear() {
        listen(null, false);
        triggers.clear();
        requestNanos = 0;
        encrypted.clear();
        sessionNanos.clear();
    }

    public boolean isWanted() {
        return listener != null;
    }

    /** Reports a call by the running code. The peer is null for a service without a node. */
    public Call add(Node caller, Node peer, CallPurpose purpose) {
        if (purpose != CallPurpose.ENCRYPTED) {
            return add(caller, peer, purpose, null);
        }
        int number = Math.min(MAX_ENCRYPTED, encrypted.merge(List.of(caller, peer, sites.get()), 1, Integer::sum));
        return add(caller, peer, new CallPurpose(purpose.text() + " #" + number, purpose.consequence()), null);
    }

    private Call add(Node caller, Node peer, CallPurpose purpose, Call.DiskWrite write) {
        Call call = new Call(
                new CallSite(CallSite.roleOf(caller), CallSite.roleOf(peer), purpose, sites.get().location()),
                new Call.Parties(caller.name(), peer == null ? null : peer.name(), write), triggerOn(caller));
        boolean toApplication = peer != null && !peer.isServer();
        if (listener != null && caller.up() && (caller.isClient() ? toApplication : !caller.isServer())) {
            listener.accept(call);
        }
        return call;
    }

    /** Reports that a node has replied to a client's command in the last step. */
    public void replied(Node node, String command) {
        if (node.up() && !node.isServer()) {
            CallSite site = new CallSite(CallSite.roleOf(node), "a client", CallPurpose.ofReplyTo(command), "");
            listener.accept(Call.replyToClient(site, node.name(), triggerOn(node)));
        }
    }

    private String triggerOn(Node node) {
        Trigger trigger = triggers.get(node);
        return trigger == null || context.nowNanos() - trigger.nanos > TRIGGER_NANOS ? "" : trigger.location;
    }

    /** Called for each new message, timer and task. An application message to another node is a call. */
    public void created(Pending pending) {
        // The actors of a library also run the application's code, such as HTTP routes, but mostly for requests.
        boolean mayBeApplication = context.ranApplication() || context.nowNanos() - requestNanos < REQUEST_NANOS;
        String line = tracesTriggers && mayBeApplication && context.running() != null
                ? sites.get().location() : "";
        if (!line.isEmpty()) {
            triggers.put(context.running().node(), new Trigger(line, context.nowNanos()));
        }
        if (listener != null && pending instanceof Message command && command.from().node() == null) {
            encrypted.clear();
            requestNanos = context.nowNanos();
        } else if (listener != null && pending instanceof Message message && !(message instanceof Packet)
                && message.from().node() != message.to().node()
                && !message.isProtocol() && !message.isInternal()) {
            add(message.from().node(), message.to().node(),
                    new CallPurpose(message.kind(), CallPurpose.Consequence.TENTATIVE)).requestedBy(message);
        }
    }

    /** Returns an observer that reports a node's disk writes as calls, except for those of a logger. */
    public NodeDisk.Observer writesOf(Node node) {
        return new NodeDisk.Observer() {
            private int attempt;

            @Override
            public void attemptsWrite() {
                attempt = countInStep(node);
            }

            @Override
            public void completed(DiskPoint.Operation operation, String name) {
                DiskPoint point = new DiskPoint(operation, countInStep(operation));
                Note.Site site = sites.get();
                int number = countInStep(List.of(site, name));
                if (number <= WRITES_PER_LINE && !LOGGER_METHODS.contains(site.callee())) {
                    String numbered = name + (number > 1 ? " #" + number : "");
                    add(node, null, new CallPurpose(numbered, CallPurpose.Consequence.VISIBLE),
                            new Call.DiskWrite(point, lastWrite, attempt));
                }
                lastWrite = point;
            }
        };
    }

    private int countInStep(Object key) {
        if (step != history.steps()) {
            step = history.steps();
            countsInStep.clear();
            lastWrite = null;
        }
        return countsInStep.merge(key, 1, Integer::sum);
    }

    /** Reports that a server waits this long for a silent node before it hands the node's work to another. */
    public void holdsSession(Node node, Duration timeout) {
        sessionNanos.merge(node, timeout.toNanos(), Math::max);
    }

    /** Returns a node's longest {@linkplain #holdsSession session timeout}, or 0. */
    public long sessionNanos(Node node) {
        return sessionNanos.getOrDefault(node, 0L);
    }
}

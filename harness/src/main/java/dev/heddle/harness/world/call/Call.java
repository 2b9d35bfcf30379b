package dev.heddle.harness.world.call;

import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SlowPeers;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.host.Impairment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call in a running execution. It has no request if its effect is immediate, as with a fake, or if only the reply
 * makes it relevant, as with a long poll. A message has no reply, and a disk write has neither.
 * The reply to a client's command counts as a call without either, because it is a promise that must survive faults.
 */
public final class Call {
    private final Parties parties;
    private final CallPurpose purpose;
    private final Circumstances circumstances;
    private final StepTime step;
    private final String trigger;
    private Supplier<CallStack> stack;
    /** The cached result of {@link #site()}. */
    private @Nullable CallSite site;
    private int occurrence;
    private boolean replyToClient;
    private @Nullable Leg request;
    private @Nullable Leg reply;
    private BooleanSupplier connected = () -> false;

    /**
     * The participants of a call.
     *
     * @param peer the called node's name, or null
     * @param write the position of a disk write, or null for other calls
     */
    public record Parties(String caller, @Nullable String peer, @Nullable DiskWrite write) {
        CallId.Route route(CallPurpose purpose) {
            String text = purpose.text().isBlank() ? "call" : purpose.text();
            return new CallId.Route(caller, Objects.toString(peer, ""), text);
        }
    }

    /** The code that made a call: its undecoded stack, and its {@linkplain Call#trigger trigger}. */
    record CallingCode(Supplier<CallStack> stack, String trigger) {}

    /**
     * The position of a write or sync within its step.
     *
     * @param point the completed operation, or empty if it has failed
     * @param previous the step's previous write or sync
     * @param attempt the 1-based position among the step's operations that a disk error can hit
     * @param canFailPartway true if the operation has completed, and a failure could have left its file damaged
     */
    public record DiskWrite(
            Optional<DiskPoint> point, Optional<DiskPoint> previous, int attempt, boolean canFailPartway) {
        public boolean hasFailed() {
            return point.isEmpty();
        }
    }

    /**
     * The state of the execution when a call was made.
     *
     * @param clock returns the current step, also later on
     * @param awaited true if the request that caused the call had no reply yet
     * @param latest the last request that any client had sent
     */
    record Circumstances(Supplier<StepTime> clock, ClientRequest cause, boolean awaited, ClientRequest latest) {}

    /** A request or a reply. */
    public static final class Leg {
        private final Pending step;
        private final List<Impairment> impairments;
        private final StepTime sent;
        private Optional<StepTime> arrival = Optional.empty();

        private Leg(Pending step, Supplier<StepTime> clock) {
            this.step = step;
            impairments = step instanceof Packet packet
                    ? Stream.of(Impairment.values()).filter(packet::isSubjectTo).toList() : List.of();
            sent = clock.get();
            step.onArrival(() -> arrival = Optional.of(clock.get()));
        }

        public Pending step() {
            return step;
        }

        /** Returns the impairments that could affect this leg when it was sent. */
        public List<Impairment> impairments() {
            return impairments;
        }

        public StepTime sent() {
            return sent;
        }

        public Optional<StepTime> arrival() {
            return arrival;
        }
    }

    Call(Parties parties, CallPurpose purpose, CallingCode code, Circumstances circumstances) {
        this.parties = parties;
        this.purpose = purpose;
        this.circumstances = circumstances;
        stack = code.stack;
        trigger = code.trigger;
        step = circumstances.clock.get();
    }

    /** Marks this call as the reply to a client's command, and returns it. */
    Call asReplyToClient() {
        replyToClient = true;
        return this;
    }

    public CallId.Route route() {
        return parties.route(purpose);
    }

    /** Returns the call's identity. This is slow, because it decodes the stack. */
    public CallId id() {
        return new CallId(route(), occurrence, cause().kind(), stack().methods());
    }

    public CallSite site() {
        if (site == null) {
            site = new CallSite(id().onAnyReplica(), purpose.consequence(), stack().location(),
                    Objects.hash(purpose.fingerprint(), stack().locations()));
        }
        return site;
    }

    CallStack stack() {
        CallStack decoded = stack.get();
        stack = () -> decoded;
        return decoded;
    }

    void number(int position) {
        occurrence = position;
    }

    int occurrence() {
        return occurrence;
    }

    Circumstances circumstances() {
        return circumstances;
    }

    /** Returns the step that made the call. */
    public StepTime step() {
        return step;
    }

    /** Returns the client's request that caused the call, which may be {@link ClientRequest#NONE}. */
    public ClientRequest cause() {
        return circumstances.cause;
    }

    /** Returns true if the call was made between its client's request and the reply to it. */
    public boolean precededReply() {
        return circumstances.awaited && cause().hasReply();
    }

    /** Returns the SQL of this call, or an empty string. */
    public String statement() {
        return purpose.statement();
    }

    public boolean isMigration() {
        return stack().tool() == CallingTool.MIGRATION;
    }

    public boolean isEncrypted() {
        return purpose.equals(CallPurpose.ENCRYPTED);
    }

    /** Returns the name of the called service in {@link SlowPeers}, if the call goes to one. */
    public Optional<String> service() {
        List<Pending> exchanges = Stream.of(request, reply).filter(Objects::nonNull).map(Leg::step)
                .filter(Pending::isServiceExchange).toList();
        if (parties.peer != null) {
            return exchanges.isEmpty() ? Optional.empty() : Optional.of(parties.peer);
        }
        return exchanges.stream().flatMap(exchange -> exchange.delayingPeer().stream()).findFirst();
    }

    public Parties parties() {
        return parties;
    }

    /** Returns the application line that most recently started work on the caller's node, or an empty string. */
    public String trigger() {
        return trigger;
    }

    /** Returns the request, or null. */
    public @Nullable Leg request() {
        return request;
    }

    /** Returns the reply, or null if none has been sent. */
    public @Nullable Leg reply() {
        return reply;
    }

    /** Records the step that delivers the request, and returns this call. */
    public Call requestedBy(Pending delivery) {
        request = new Leg(delivery, circumstances.clock);
        return this;
    }

    /** Sets the condition under which a reply can still come, and returns this call. */
    public Call openWhile(BooleanSupplier condition) {
        connected = condition;
        return this;
    }

    public boolean isReplyToClient() {
        return replyToClient;
    }

    /** Returns true if the peer has yet to reply, on a connection that is still open. */
    public boolean isOpen() {
        return reply == null && connected.getAsBoolean();
    }

    /** Records the step that delivers the reply. */
    public void answeredBy(Pending delivery) {
        reply = new Leg(delivery, circumstances.clock);
    }
}

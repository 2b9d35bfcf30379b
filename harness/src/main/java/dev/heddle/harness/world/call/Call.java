package dev.heddle.harness.world.call;

import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskPoint;
import dev.heddle.harness.world.host.Impairment;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * One call in a running execution. It has no request if its effect is immediate, as with a fake, or if only the reply
 * makes it relevant, as with a long poll. A message has no reply, and a disk write has neither.
 * The reply to a client's command counts as a call without either, because it is a promise that must survive faults.
 */
public final class Call {
    private final CallSite site;
    private final Parties parties;
    private final String trigger;
    private boolean replyToClient;
    private Leg request;
    private Leg reply;
    private BooleanSupplier connected = () -> false;

    /**
     * The participants of a call.
     *
     * @param peer the called node's name, or null
     * @param write the position of a disk write, or null for other calls
     */
    public record Parties(String caller, String peer, DiskWrite write) {}

    /**
     * The position of a write or sync within its step.
     *
     * @param previous the step's previous write or sync, or null
     * @param attempt the 1-based position among the step's operations that a disk error can hit
     */
    public record DiskWrite(DiskPoint point, DiskPoint previous, int attempt) {}

    /** A request or a reply, with the impairments that could affect it when it was sent. */
    public record Leg(Pending step, List<Impairment> impairments) {
        private static Leg of(Pending step) {
            return new Leg(step, Stream.of(Impairment.values())
                    .filter(impairment -> step instanceof Packet packet && packet.isSubjectTo(impairment)).toList());
        }
    }

    Call(CallSite site, Parties parties, String trigger) {
        this.site = site;
        this.parties = parties;
        this.trigger = trigger;
    }

    static Call replyToClient(CallSite site, String node, String trigger) {
        Call call = new Call(site, new Parties(node, null, null), trigger);
        call.replyToClient = true;
        return call;
    }

    public CallSite site() {
        return site;
    }

    public Parties parties() {
        return parties;
    }

    /** Returns the application line that most recently started work on the caller's node, or an empty string. */
    public String trigger() {
        return trigger;
    }

    /** Returns the request, or null. */
    public Leg request() {
        return request;
    }

    /** Returns the reply, or null if none has been sent. */
    public Leg reply() {
        return reply;
    }

    /** Records the step that delivers the request, and returns this call. */
    public Call requestedBy(Pending step) {
        request = Leg.of(step);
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
    public void answeredBy(Pending step) {
        reply = Leg.of(step);
    }
}

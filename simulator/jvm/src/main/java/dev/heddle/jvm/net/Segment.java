package dev.heddle.jvm.net;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Impairments.Hit;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.log.Note;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A TCP segment in transit between two nodes: data, or a signal such as end of stream. */
final class Segment extends Packet {

    /** The first line of an HTTP request or response. The groups are the parts that traces show. */
    private static final Pattern HTTP = Pattern.compile("([A-Z]+ \\S+) HTTP/1\\.[01]\r|HTTP/1\\.[01] ([^\r]+)\r");
    private static final int MAX_LINE_BYTES = 300;
    private static final byte[] NO_DATA = {};

    /** The gap between the pieces of a write. It gives the receiver's thread time to run. */
    private static final long SPLIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The time for which Nagle's algorithm holds a write back if the acknowledgement is delayed. */
    private static final long JOIN_NANOS = TimeUnit.MILLISECONDS.toNanos(40);
    private static final int TRICKLE_PIECES = 32;

    /** The kinds of segment. */
    enum Kind {
        CONNECT, ACCEPT, DATA, CLOSE, RESET;

        boolean endsConnection() {
            return this == CLOSE || this == RESET;
        }
    }

    private final Kind kind;
    private final Connection sender;
    private final Runnable arrives;
    private byte[] data = NO_DATA;
    /** The name of the request or reply that the data starts or completes, or null if it is unknown. */
    private String name;
    private boolean http;
    private boolean call;

    Segment(Connection sender, Kind kind, Runnable arrives) {
        super(sender.transmitter.endpoint(), sender.peerNode.endpoint());
        this.sender = sender;
        this.kind = kind;
        this.arrives = arrives;
    }

    /** @param name the request or reply name supplied by a {@link Wiretap} or a service, or null */
    static Segment ofData(Connection sender, byte[] data, String name, Runnable arrives) {
        Segment segment = new Segment(sender, Kind.DATA, arrives);
        Matcher line = HTTP.matcher(
                new String(data, 0, Math.min(data.length, MAX_LINE_BYTES), StandardCharsets.ISO_8859_1));
        segment.data = data;
        segment.http = line.lookingAt();
        segment.name = segment.http ? httpName(line) : name;
        segment.call = sender.transmitter.serviceClient() != null && (name != null || !sender.transmitter.isTapped());
        if (sender.port.calls().isWanted()) {
            segment.reportTo(sender.port.calls());
        }
        return segment;
    }

    private static String httpName(Matcher firstLine) {
        String request = firstLine.group(1);
        String status = firstLine.group(2);
        return request != null ? request : "HTTP " + status;
    }

    private void reportTo(CallLog calls) {
        Connection client = sender.isClient() ? sender : sender.peer();
        if (client.tap != null && client == sender) {
            client.tap.takeCalls().forEach(sent -> sent.keeper().accept(reportAs(sent.purpose())));
        } else if (client.tap != null) {
            client.tap.reportReplies(data, this, calls);
        } else if (client == sender) {
            client.transmitter.calls.clientWrites(this, data, http ? name : null, this::reportAs);
        } else {
            client.transmitter.calls.serverWrites(this, name != null);
        }
    }

    /** Reports this segment as the request of a call. */
    private Call reportAs(CallPurpose purpose) {
        return sender.port.calls().add(source(), destination(), purpose).requestedBy(this)
                .openWhile(() -> !sender.isOver());
    }

    @Override
    public int length() {
        return data.length;
    }

    @Override
    public boolean isHttp() {
        return http;
    }

    @Override
    public int headLength() {
        int end = http ? new String(data, StandardCharsets.ISO_8859_1).indexOf("\r\n\r\n") : -1;
        return end < 0 ? 0 : end + "\r\n\r\n".length();
    }

    @Override
    public boolean isSubjectTo(Impairment impairment) {
        boolean bytes = data.length > 0 && !sender.peer().isOver();
        boolean reply = bytes && !sender.isClient();
        return sender.path.isClear() && switch (impairment) {
            case SPLIT_WRITE -> bytes && data.length > 1;
            case JOIN_WRITES, TRICKLE, CUT_OFF, BLACK_HOLE -> bytes;
            case TRICKLE_REPLY, CUT_OFF_REPLY -> reply && sender.transmitter.serviceClient() != null;
            case STALL_REPLY -> reply;
            case HANG -> bytes && sender.isClient();
            case LOSE_CONNECT -> kind == Kind.CONNECT;
            case LOSE_CLOSE -> kind.endsConnection() && sender.isEstablished() && !sender.peer().isOver();
            case CHUNK_RESPONSE, CLOSE_ON_REUSE, ERROR_BEFORE, ERROR_AFTER ->
                bytes && sender.peer().impairments().supported.test(impairment);
            case LOSE_DATAGRAM, DISCONNECT, FORGET_IDLE -> false;
        };
    }

    @Override
    public boolean sharesConnectionWith(Packet other) {
        return other instanceof Segment segment && (segment.sender == sender || segment.sender == sender.peer());
    }

    @Override
    public boolean isServiceExchange() {
        return call;
    }

    @Override
    public Optional<String> delayingPeer() {
        return call && !sender.isClient() ? Optional.of(source().name()) : Optional.empty();
    }

    @Override
    public Node caller() {
        return call ? sender.transmitter.serviceClient() : super.caller();
    }

    /** Returns true if a node has no power, so that it neither sends nor responds. */
    static boolean isOff(Node node) {
        return node.hasLostPower() && !node.up();
    }

    @Override
    protected void perform() {
        Hit hit = sender.port.impairments().arriving(this);
        if (call && sender.port.losesCall() && sender.path.isClear()) {
            sender.peer().abort();
        } else if (hit != null) {
            suffer(hit);
        } else if (sender.transmitter.passes(kind)) {
            noteEnd();
            sender.outgoing.add(0, arrives);
        } else {
            noteLoss();
        }
    }

    private void suffer(Hit hit) {
        if (!hit.impairment().isOrdinary()) {
            sender.port.marks().disruptLink(source(), destination());
        }
        int cut = (int) hit.amount();
        switch (hit.impairment()) {
            case SPLIT_WRITE -> {
                arrivesUpTo(cut);
                deliver(SPLIT_NANOS, cut, data.length);
            }
            case JOIN_WRITES -> sender.outgoing.add(JOIN_NANOS, arrives);
            case TRICKLE, TRICKLE_REPLY -> trickle(TimeUnit.MILLISECONDS.toNanos(hit.amount()));
            case CUT_OFF, CUT_OFF_REPLY -> {
                arrivesUpTo(cut);
                sender.outgoing.add(0, () -> sender.cutOff(hit.impairment() == Impairment.CUT_OFF_REPLY));
            }
            case HANG, STALL_REPLY -> {
                arrivesUpTo(hit.impairment() == Impairment.HANG ? 0 : cut);
                sender.transmitter.fallSilent(NetworkPath.State.HUNG);
            }
            case LOSE_CONNECT, LOSE_CLOSE, BLACK_HOLE -> {
                sender.transmitter.fallSilent(NetworkPath.State.DARK);
                sender.transmitter.passes(kind);
                noteLoss();
            }
            default -> {
                sender.peer().impairments().hits.add(hit);
                sender.outgoing.add(0, arrives);
            }
        }
    }

    private void trickle(long nanos) {
        destination().host().loseContact();
        long pieces = Math.min(TRICKLE_PIECES, data.length);
        for (long i = 0; i < pieces; i++) {
            deliver(nanos * (i + 1) / pieces, (int) (data.length * i / pieces), (int) (data.length * (i + 1) / pieces));
        }
    }

    private void arrivesUpTo(int end) {
        if (end == 0) {
            noteLoss();
        } else {
            note(Note.Kind.LOSS, Clause.of("receives only %s of %s bytes from %s", end, data.length, source().name()));
            deliver(0, 0, end);
        }
    }

    private void deliver(long delayNanos, int from, int to) {
        byte[] piece = Arrays.copyOfRange(data, from, to);
        sender.outgoing.add(delayNanos, () -> sender.peer().receive(piece));
    }

    private void noteLoss() {
        note(Note.Kind.FAILED_CALL, Clause.NONE);
    }

    private void noteEnd() {
        if (kind.endsConnection() && !sender.transmitter.isRoutineEnd(kind) && !sender.peerNode.isService()) {
            note(Note.Kind.ACTION, Clause.of(kind == Kind.RESET ? "receives a TCP reset from %s"
                    : "receives a TCP close from %s", sender.node().name()));
        }
    }

    private void note(Note.Kind noteKind, Clause clause) {
        sender.port.log().notes().add(noteKind, clause, "");
    }

    /** Returns a copy that has no effect, because TCP discards duplicates. */
    @Override
    protected Message copy() {
        return new Segment(sender, Kind.DATA, () -> {});
    }

    @Override
    protected boolean lossless() {
        return kind == Kind.RESET;
    }

    @Override
    protected boolean isRetransmitted() {
        return true;
    }

    @Override
    protected void lost() {
        if (kind == Kind.RESET || !sender.transmitter.passes(kind)) {
            return;
        }
        if (isOff(sender.peerNode)) {
            sender.transmitter.retransmit(kind);
        } else {
            sender.abort();
        }
    }

    /** Returns false only if the segment starts an HTTP request or response. Explanations omit all other segments. */
    @Override
    public boolean isInternal() {
        return !http;
    }

    @Override
    protected String describe() {
        return name == null ? kind.name().toLowerCase(Locale.ROOT) : name;
    }
}

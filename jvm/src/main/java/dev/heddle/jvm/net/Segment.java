package dev.heddle.jvm.net;

import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.log.Note;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A part of a TCP connection on its way between two nodes: data, or a signal such as the end of the data. */
final class Segment extends Message {

    /** The first line of an HTTP request or response. The groups are the parts that traces show. */
    private static final Pattern HTTP = Pattern.compile("([A-Z]+ \\S+) HTTP/1\\.[01]\r|HTTP/1\\.[01] ([^\r]+)\r");
    private static final int MAX_LINE_BYTES = 300;

    /** The kinds of segment. */
    enum Kind {
        CONNECT, ACCEPT, DATA, CLOSE, RESET
    }

    private final Kind kind;
    private final Connection sender;
    private final Runnable arrives;
    /** The request or reply that the data begin or complete, or null if it is unknown. */
    private String name;
    private boolean http;
    private boolean call;

    Segment(Connection sender, Kind kind, Runnable arrives) {
        super(sender.endpoint(), sender.peerNode.endpoint());
        this.sender = sender;
        this.kind = kind;
        this.arrives = arrives;
    }

    /** @param name the request or reply according to a {@link Wiretap} or a service, or null */
    static Segment ofData(Connection sender, byte[] data, String name, Runnable arrives) {
        Segment segment = new Segment(sender, Kind.DATA, arrives);
        Matcher line = HTTP.matcher(
                new String(data, 0, Math.min(data.length, MAX_LINE_BYTES), StandardCharsets.ISO_8859_1));
        segment.http = line.lookingAt();
        segment.name = !segment.http ? name : line.group(1) != null ? line.group(1) : "HTTP " + line.group(2);
        segment.call = sender.serviceClient() != null && (name != null || !sender.isTapped());
        return segment;
    }

    @Override
    public boolean isServiceExchange() {
        return call;
    }

    @Override
    public Node caller() {
        return call ? sender.serviceClient() : super.caller();
    }

    /** Returns true if a node has no power, so that it neither sends nor answers. */
    static boolean isOff(Node node) {
        return node.hasLostPower() && !node.up();
    }

    @Override
    protected void perform() {
        if (call && sender.port.losesCall()) {
            sender.abortPeer();
            return;
        } else if ((kind == Kind.CLOSE || kind == Kind.RESET) && !sender.isRoutineEnd(kind)
                && !sender.peerNode.isService()) {
            String end = !sender.isEstablished() ? "has failed" : kind == Kind.RESET ? "is reset" : "is closed";
            sender.port.log().notes().add(
                    Note.Kind.ACTION, "learns that its connection with " + sender.node().name() + " " + end, "");
        }
        arrives.run();
    }

    /** Returns a copy that has no effect, because TCP discards duplicates. */
    @Override
    protected Message copy() {
        return new Segment(sender, kind, () -> {});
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
        if (kind != Kind.RESET && isOff(sender.peerNode)) {
            sender.retransmission.begin(kind == Kind.CONNECT ? Retransmission.CONNECT : Retransmission.DATA);
        } else if (kind != Kind.RESET) {
            sender.abort();
        }
    }

    /** Returns true unless the segment begins an HTTP request or response. Explanations show only those. */
    @Override
    public boolean isInternal() {
        return !http;
    }

    @Override
    protected String describe() {
        return name == null ? kind.name().toLowerCase(Locale.ROOT) : name;
    }
}

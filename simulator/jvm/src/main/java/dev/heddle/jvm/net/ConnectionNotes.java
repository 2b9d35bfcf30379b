package dev.heddle.jvm.net;

import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.WireExchange;
import dev.heddle.harness.world.log.HttpNotes;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.nio.ByteBuffer;
import java.util.LinkedList;
import java.util.Queue;
import java.util.regex.Pattern;

/** The notes about the traffic and the failures at one end of a connection. */
final class ConnectionNotes {
    /** The longest timeout that is not reported. Connection pools test their sockets with very short reads. */
    private static final int POLL_MILLIS = 10;
    private static final Pattern STREAM_CALL = Pattern.compile("(read|write|print)\\w*|flush|nextLine");

    /** True if nothing was listening when the request to connect arrived. */
    boolean refused;

    private final Connection end;
    private final StepNotes notes;
    /** The lengths of the peer's writes that are not fully read, and the number of bytes read from the first. */
    private final Queue<Integer> writes = new LinkedList<>();
    private int consumed;
    /** The unanswered HTTP requests of an end that belongs to a session. */
    private final Queue<WireExchange> sessionRequests = new LinkedList<>();
    /** The exchanges of a client's end, or null before its first write. */
    private HttpNotes http;

    ConnectionNotes(Connection end) {
        this.end = end;
        notes = end.port.log().notes();
    }

    /** Returns false for a connection to an external client, whose commands and replies are steps already. */
    private boolean areWanted() {
        return notes.areWanted() && end.client() != null;
    }

    private boolean isImmediate() {
        return !end.port.impairments().reach(end.node(), end.peerNode);
    }

    private String peer() {
        if (end.peerNode != null && end.peerNode != end.node()) {
            return end.peerNode.name();
        }
        return end.remote.getAddress().isLoopbackAddress() ? "localhost" : end.remote.getHostString();
    }

    /** @param template the wording, with a placeholder for the peer */
    void setback(String template) {
        if (areWanted()) {
            notes.add(Note.Kind.SETBACK, Clause.of(template, peer()), "");
        }
    }

    void entersBacklog() {
        if (areWanted() && !isImmediate()) {
            notes.expect(this, null, Clause.of("never accepts a new connection from %s", peer()), Note.Site.NONE);
        }
    }

    void leavesBacklog() {
        notes.complete(this, null);
    }

    /** Reports the HTTP statuses that sessions get. A pass needs them, even if a session uses a library of its own. */
    private void reportStatus(byte[] data) {
        if (end.client() == null || !end.client().isClient()) {
            return;
        }
        if (end.isClient()) {
            HttpNotes.requestIn(data).ifPresent(request -> {
                WireExchange sent = new WireExchange(request, Reply.NO_STATUS, end.port.isInRecoveryPhase());
                sessionRequests.add(sent);
                end.port.exchanged(sent);
            });
            return;
        }
        Queue<WireExchange> unanswered = end.peer().notes.sessionRequests;
        if (!unanswered.isEmpty()) {
            HttpNotes.statusIn(data)
                    .ifPresent(status -> end.port.exchanged(unanswered.remove().withStatus(status)));
        }
    }

    void sends(byte[] data) {
        reportStatus(data);
        if (!areWanted()) {
            return;
        }
        ConnectionNotes other = end.peer().notes;
        other.writes.add(data.length);
        if (end.isClient()) {
            if (http == null) {
                http = new HttpNotes(notes);
            }
            http.clientSends(data, peer(), isImmediate());
        } else if (other.http != null) {
            other.http.serverSends(data, peer());
        }
        noteBytes("writes %s to %s", ByteBuffer.wrap(data));
    }

    /** Records the data of a protocol that the application implements itself. */
    private void noteBytes(String template, ByteBuffer bytes) {
        HttpNotes exchanges = end.isClient() ? http : end.peer().notes.http;
        if (bytes.remaining() <= 1) {
            // Streams read numbers and lengths byte by byte.
            return;
        }
        if (exchanges != null && exchanges.isHttp()) {
            return;
        }
        if (STREAM_CALL.matcher(notes.site().callee()).matches()) {
            notes.add(Note.Kind.ACTION, Clause.of(template, Excerpt.ofBytes(bytes), peer()), "<socket>");
        }
    }

    void receives() {
        if (http != null) {
            http.clientReceives();
        }
    }

    /** Called when data arrives at a closed end. Within a node, that happens in the writer's step. */
    void discards() {
        if (isImmediate()) {
            notes.add(Note.Kind.SETBACK, Clause.of("writes to a connection that the other end has closed"), "");
        } else {
            setback("discards data that %s sent to a closed connection");
        }
    }

    /** Records a read, and whether it ends within a write although its buffer has room. Returns the count. */
    int read(int count, ByteBuffer into) {
        if (count > 0 && areWanted()) {
            noteBytes("reads %s from %s", into.slice(into.position() - count, count));
            consumed += count;
            while (!writes.isEmpty() && consumed >= writes.element()) {
                consumed -= writes.remove();
            }
            if (consumed > 0 && into.hasRemaining()) {
                notes.add(Note.Kind.SETBACK, Clause.of("reads only part of what %s wrote", peer()), "");
            }
        }
        return count;
    }

    /** Called before a segment is sent to another node. */
    void transmits(Segment.Kind kind) {
        boolean expectsResponse = kind == Segment.Kind.CONNECT || kind == Segment.Kind.DATA;
        if (!areWanted() || !expectsResponse) {
            return;
        }
        String action = kind == Segment.Kind.CONNECT ? "tries to connect to %s" : "sends data to %s";
        if (end.path.hasMoved(end.peerNode)) {
            setback(action + " at its former address, where nothing responds");
        } else if (Segment.isOff(end.peerNode)) {
            setback(action + ", which has no power");
        } else if (end.path.towards(end.peerNode) != NetworkPath.State.CLEAR) {
            setback(action + " on a dead connection");
        }
    }

    void timesOut(int millis) {
        if (millis > POLL_MILLIS && areWanted()) {
            notes.add(Note.Kind.SETBACK, Clause.of(Clause.Type.TIMEOUT,
                    end.isEstablished() ? "times out after %sms reading from %s"
                            : "times out after %sms connecting to %s",
                    millis, peer()), "");
        }
    }

    /** Called when the application learns that the connection has failed. */
    void fails() {
        if (end.retransmission.timedOut) {
            setback("finds that its connection with %s has timed out");
        } else if (end.isEstablished()) {
            setback("finds that its connection with %s was reset");
        } else if (refused) {
            setback("cannot connect to %s (connection refused)");
        } else {
            setback("cannot connect to %s");
        }
    }
}

package dev.heddle.api.http;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Impairments.Hit;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.log.HttpNotes;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.net.Connection;
import dev.heddle.jvm.tls.TlsServerStream;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.http.HttpParser;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** The requests on one connection to an HTTP service, which are handled sequentially. */
final class HttpExchanges {
    private final HttpParser parser = new HttpParser(false);
    private final Connection connection;
    /** The TLS stream, or null for a plaintext connection. */
    private final TlsServerStream tls;
    private final UnaryOperator<HttpMessage> handler;
    private final Turns turns;
    private boolean busy;
    private boolean reused;

    /** The order in which a service works on the requests of all its connections. */
    interface Turns {
        /** Runs code once the service has had time for a request, such as {@code GET /rates}. */
        void await(Node caller, String request, Runnable turn);
    }

    /** @param context null for a connection without TLS */
    HttpExchanges(Connection connection, SSLContext context, Turns turns, UnaryOperator<HttpMessage> handler) {
        this.turns = turns;
        this.connection = connection;
        this.handler = handler;
        tls = context == null ? null : new TlsServerStream(context, connection::writeAll);
        connection.impairments().support(impairment -> reused || impairment != Impairment.CLOSE_ON_REUSE);
    }

    void read() {
        try {
            parser.add(tls == null ? connection.takeBytes() : tls.decrypt(connection.takeBytes()));
        } catch (SSLException e) {
            StepNotes.note(Note.Kind.LOSS, () -> Clause.of("rejects a TLS connection: %s", e.getMessage()));
            connection.abort();
            return;
        }
        if (busy) {
            return;
        }
        HttpMessage request = parser.next();
        if (request != null) {
            handle(request, connection.impairments().take());
        } else if (hasInputEnded()) {
            connection.close();
        }
    }

    private boolean hasInputEnded() {
        if (connection.hasInputEnded()) {
            return true;
        }
        return tls != null && tls.hasInputEnded();
    }

    /** @param hit null unless a fault affects the request */
    private void handle(HttpMessage request, Hit hit) {
        Impairment impairment = hit == null ? null : hit.impairment();
        if (impairment == Impairment.CLOSE_ON_REUSE) {
            connection.close();
            return;
        } else if (notes() != null) {
            notes().add(Note.Kind.EVENT, Clause.of("gets %s from %s", name(request), connection.peerNode()), "");
            notes().expect(this, request, Clause.of("never responds to %s", name(request)), Note.Site.NONE);
        }
        busy = true;
        reused = true;
        if (impairment == Impairment.ERROR_BEFORE) {
            finish(request, error(hit), hit);
        } else {
            turns.await(connection.peerNode(), name(request), () -> finish(request, handler.apply(request), hit));
        }
    }

    /** @param response null if the handler has thrown */
    private void finish(HttpMessage request, HttpMessage response, Hit hit) {
        Impairment impairment = hit == null ? null : hit.impairment();
        busy = false;
        if (response == null) {
            connection.abort();
        } else {
            send(impairment == Impairment.ERROR_AFTER ? error(hit) : response, request,
                    impairment == Impairment.CHUNK_RESPONSE);
            read();
        }
    }

    /** Returns the response of a proxy in front of the service. */
    private static HttpMessage error(Hit hit) {
        return HttpMessage.of("HTTP/1.1 " + hit.amount() + " ", Map.of("Retry-After", "1"), "try again later");
    }

    private void send(HttpMessage response, HttpMessage request, boolean inChunks) {
        List<byte[]> writes = writesOf(response, request, inChunks);
        String status = "HTTP " + response.word(1);
        try {
            for (byte[] bytes : writes) {
                connection.writeAll(tls == null ? bytes : tls.encrypt(bytes), tls == null ? null : status);
            }
        } catch (SSLException e) {
            connection.abort();
        }
        if (notes() != null) {
            notes().complete(this, request);
            notes().addLazily(() -> HttpNotes.response(
                    name(request), Integer.parseInt(response.word(1)), response.text(), Note.Site.NONE));
        }
        if ("close".equalsIgnoreCase(request.headers().get("Connection")) || request.firstLine().endsWith("1.0")) {
            connection.close();
        }
    }

    private static List<byte[]> writesOf(HttpMessage response, HttpMessage request, boolean inChunks) {
        if (request.word(0).equals("HEAD")) {
            return List.of(response.head());
        }
        boolean clientReadsChunks = request.firstLine().endsWith("1.1");
        if (inChunks && clientReadsChunks && response.body().length > 0) {
            return response.chunks();
        }
        return List.of(response.bytes());
    }

    /** Returns the notes, or null if they are disabled or the connection can read the exchanges itself. */
    private StepNotes notes() {
        return tls == null ? null : StepNotes.current();
    }

    private static String name(HttpMessage request) {
        return request.word(0) + " " + request.word(1);
    }
}

package dev.heddle.api.http;

import dev.heddle.api.Capacity;
import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.extensions.trials.data.OutcomeSources;
import dev.heddle.extensions.trials.data.PartnerCalls;
import dev.heddle.harness.invariant.coverage.NetworkBehavior.Protocol;
import dev.heddle.harness.support.text.RequestKinds;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.jvm.tls.TlsServerStream;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.service.ServiceQueue;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * An HTTP server on a dedicated node. The application calls it with its real client.
 *
 * <p>Each request and each response is an event. {@link Fault#SLOW_SERVICE} delays such an event. {@link Fault#SERVICE}
 * resets the connection instead, either before the service has seen the request or after it has processed it.
 * {@link Fault#HTTP_ERROR} responds with 429 or 503 instead.
 *
 * <p>An {@code https} URL is served with a certificate that all processes of the scenario trust. The factories throw an
 * {@link IllegalArgumentException} unless the URL has the form {@code http://payments:8080}.
 *
 * @param <S> the handler, which holds the state of the service
 */
public final class HttpService<S extends Function<ServiceRequest, HttpReply>> implements Service<S> {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final URI url;
    /** The factory for request handlers, or null if the service refuses all connections. */
    private final Supplier<S> handler;
    private Capacity capacity = Capacity.UNLIMITED;

    /** This execution's handler, which survives crashes of the service's node. */
    private S state;

    /** The requests that this execution's handler has received, if a list of requests needs them. */
    private Optional<PartnerCalls> calls = Optional.empty();

    private HttpService(String url, Supplier<S> handler) {
        this.url = URI.create(url);
        this.handler = handler;
        // An unreachable server may speak any protocol.
        boolean hasValidScheme = handler == null || url.matches("https?://.*");
        if (this.url.getHost() == null || !hasValidScheme) {
            throw new IllegalArgumentException("invalid URL for a simulated service: '" + url
                    + "'; expected a URL like http://payments:8080 or https://api.example.com");
        }
    }

    /** Returns a stateless service: {@code of("http://rates", request -> new HttpReply(200, "1.08"))}. */
    public static HttpService<?> of(String url, Function<ServiceRequest, HttpReply> handler) {
        return stateful(url, () -> handler);
    }

    /** Returns a service with a new handler in each execution: {@code stateful("http://payments", Payments::new)}. */
    public static <S extends Function<ServiceRequest, HttpReply>> HttpService<S> stateful(
            String url, Supplier<S> handler) {
        return new HttpService<>(url, Objects.requireNonNull(handler, "handler"));
    }

    /** Returns a server that refuses all connections, for a peer that the application can do without. */
    public static HttpService<?> unreachable(String url) {
        return new HttpService<>(url, null);
    }

    /**
     * Sets the simulated time that each request takes; none by default. The handler runs at the end of that time.
     *
     * @throws IllegalArgumentException if the time is negative or exceeds a day
     */
    public HttpService<S> serviceTime(Duration time) {
        capacity = new Capacity(time, capacity.maxConcurrent());
        return this;
    }

    /**
     * Sets the number of requests that are served at the same time; unlimited by default. The others wait for their
     * turn, and are served even if their callers have given up, as in most real servers.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public HttpService<S> maxConcurrent(int requests) {
        capacity = new Capacity(capacity.serviceTime(), requests);
        return this;
    }

    @Override
    public Capacity capacity() {
        return capacity;
    }

    /** Returns the response to a request, or null if the handler threw. */
    private HttpMessage respond(HttpMessage message) {
        try {
            var request = new ServiceRequest(message.word(0), message.word(1), message.headers(), message.text());
            HttpReply reply = Hooks.required("the service " + url, () -> state.apply(request));
            calls.ifPresent(
                    received -> Unsimulated.run(() -> received.add(url.getHost(), message, reply.status())));
            return HttpMessage.of("HTTP/1.1 " + reply.status() + " ", reply.headers(), reply.body());
        } catch (Throwable thrown) {
            Hooks.failUnlessInjected("the service " + url, thrown);
            return null;
        }
    }

    @Override
    public void start(ServiceContext context) {
        if (handler != null) {
            state = handler.get();
            PartnerCalls received = new PartnerCalls();
            boolean isInOutcome = OutcomeSources.add(context, received);
            calls = isInOutcome ? Optional.of(received) : Optional.empty();
        } else {
            SimulatedProcess.current().jvm().tcp().route(url.getHost(), port(), null);
        }
    }

    @Override
    public List<ProcessSpec> servers() {
        if (handler == null) {
            return List.of();
        }
        return List.of(Service.node(url.getHost(), port(), () -> {
            SSLContext tls = "https".equals(url.getScheme()) ? TlsServerStream.contextOf(url.getHost()) : null;
            ServiceProcess server = ServiceProcess.current(port());
            server.port().remark(Protocol.HTTP.remark());
            HttpExchanges.Turns turns = turnsOn(server);
            server.listen(connection -> new HttpExchanges(connection, tls, turns, this::respond)::read);
            ServiceProcess.serveForever();
        }));
    }

    private HttpExchanges.Turns turnsOn(ServiceProcess server) {
        if (!capacity.isLimited()) {
            return (caller, request, turn) -> turn.run();
        }
        Node node = server.process().node();
        ServiceQueue queue = new ServiceQueue(server.port(), node.name(), capacity);
        return (caller, request, turn) -> queue.add(new ServiceQueue.Work(caller, node, RequestKinds.of(request),
                () -> server.process().run(server.owner(), turn)));
    }

    private int port() {
        if (url.getPort() >= 0) {
            return url.getPort();
        }
        return "https".equals(url.getScheme()) ? HTTPS_PORT : HTTP_PORT;
    }

    @Override
    public S state() {
        return state;
    }

    @Override
    public String toString() {
        return url.getHost();
    }
}

package dev.heddle.api.http;

import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.harness.invariant.coverage.NetworkBehavior.Protocol;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.jvm.tls.TlsServerStream;
import dev.heddle.system.http.HttpMessage;
import dev.heddle.system.outcome.PartnerCalls;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.service.ServiceCalls;
import java.net.URI;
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
    /** This execution's handler, which survives crashes of the service's node. */
    private S state;

    /** The requests that this execution's handler has received, if a list of requests needs them. */
    private Optional<PartnerCalls> calls = Optional.empty();

    private HttpService(String url, Supplier<S> handler) {
        this.url = URI.create(url);
        this.handler = handler;
        if (this.url.getHost() == null || handler != null && !url.matches("https?://.*")) {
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

    /** Returns the response to a request, or null if the handler threw. */
    private HttpMessage respond(HttpMessage message) {
        try {
            var request = new ServiceRequest(message.word(0), message.word(1), message.headers(), message.text());
            HttpReply reply = Hooks.required("the service " + url, () -> state.apply(request));
            calls.ifPresent(
                    received -> SimulatedJvm.runOutside(() -> received.add(url.getHost(), message, reply.status())));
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
            calls = Optional.of(new PartnerCalls()).filter(received -> ServiceCalls.addToOutcome(context, received));
        } else {
            SimulatedProcess.current().jvm().tcp().route(url.getHost(), port(), null);
        }
    }

    @Override
    public List<ProcessSpec> servers() {
        return handler == null ? List.of() : List.of(Service.node(url.getHost(), port(), () -> {
            SSLContext tls = "https".equals(url.getScheme()) ? TlsServerStream.contextOf(url.getHost()) : null;
            ServiceProcess server = ServiceProcess.current(port());
            server.port().remark(Protocol.HTTP.remark());
            server.listen(connection -> new HttpExchanges(connection, tls, this::respond)::read);
            ServiceProcess.serveForever();
        }));
    }

    private int port() {
        return url.getPort() >= 0 ? url.getPort() : "https".equals(url.getScheme()) ? HTTPS_PORT : HTTP_PORT;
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

package dev.heddle.api.internal.http;

import dev.heddle.api.HttpAnswer;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.Hooks;
import dev.heddle.api.service.HttpCall;
import dev.heddle.api.service.HttpService;
import dev.heddle.harness.coverage.NetworkBehavior.Protocol;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.jvm.tls.TlsServerStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** An HTTP server on a node of its own. Its state survives the crashes of that node. */
public final class HttpEndpoint<S> implements HttpService<S> {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final URI url;
    private final Supplier<S> factory;
    /** Null if the service refuses all connections. */
    private final BiFunction<S, HttpMessage, CompletionStage<HttpMessage>> responses;
    private S state;

    public HttpEndpoint(
            String url, Supplier<S> factory, BiFunction<S, HttpMessage, CompletionStage<HttpMessage>> responses) {
        this.url = URI.create(url);
        this.factory = factory;
        this.responses = responses;
        if (this.url.getHost() == null || responses != null && !url.matches("https?://.*")) {
            throw new IllegalArgumentException("invalid URL of a simulated service: '" + url
                    + "'; write it like http://payments:8080 or https://api.example.com");
        }
    }

    /** Returns a server whose handler answers at once. */
    public static <S extends Function<HttpCall, HttpAnswer>> HttpEndpoint<S> of(String url, Supplier<S> handler) {
        return new HttpEndpoint<>(url, handler, (own, request) -> {
            HttpCall call = new HttpCall(request.word(0), request.word(1), request.headers(), request.text());
            HttpAnswer answer = Hooks.required("the service " + url, () -> own.apply(call));
            return CompletableFuture.completedFuture(
                    HttpMessage.of("HTTP/1.1 " + answer.status() + " ", answer.headers(), answer.body()));
        });
    }

    @Override
    public void start(ServiceContext context) {
        state = factory.get();
        if (responses == null) {
            SimulatedProcess.current().jvm().tcp().route(url.getHost(), port(), null);
        }
    }

    @Override
    public List<ProcessSpec> servers() {
        return responses == null ? List.of() : List.of(Service.node(url.getHost(), port(), () -> {
            SSLContext tls = "https".equals(url.getScheme()) ? TlsServerStream.contextOf(url.getHost()) : null;
            ServiceProcess server = ServiceProcess.current(port());
            server.port().remark(Protocol.HTTP.remark());
            server.listen(connection -> new HttpExchanges(connection, tls, this::respond)::read);
            ServiceProcess.serveForever();
        }));
    }

    private CompletionStage<HttpMessage> respond(HttpMessage request) {
        return CompletableFuture.completedFuture(request).thenCompose(arrived -> responses.apply(state, arrived))
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        Hooks.failUnlessInjected("the service " + url, failure.getCause());
                    }
                });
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

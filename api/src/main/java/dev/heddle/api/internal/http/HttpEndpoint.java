package dev.heddle.api.internal.http;

import dev.heddle.api.HttpAnswer;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.Hooks;
import dev.heddle.api.service.HttpCall;
import dev.heddle.api.service.HttpService;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.jvm.net.Connection;
import dev.heddle.jvm.service.ServiceProcess;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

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
        if (this.url.getHost() == null || responses != null && !"http".equals(this.url.getScheme())) {
            throw new IllegalArgumentException("a simulated service needs a URL like http://payments:8080, not '" + url
                    + "'; if the application uses https, change its URL with Scenario.config");
        }
    }

    /** Returns a server whose handler answers at once. */
    public static <S extends Function<HttpCall, HttpAnswer>> HttpEndpoint<S> of(String url, Supplier<S> handler) {
        return new HttpEndpoint<>(url, handler, (own, request) -> {
            HttpCall call = new HttpCall(request.word(0), request.word(1), request.headers(), request.text());
            HttpAnswer answer = Hooks.required("the service " + url, () -> own.apply(call));
            return CompletableFuture.completedFuture(
                    HttpMessage.of("HTTP/1.1 " + answer.status() + " ", Map.of(), answer.body()));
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
            ServiceProcess.current(port()).listen(connection -> new Exchanges(connection)::read);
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

    /** The requests of one connection, which are handled one after the other. */
    private final class Exchanges {

        private final HttpParser parser = new HttpParser(false);
        private final Connection connection;
        private boolean busy;

        Exchanges(Connection connection) {
            this.connection = connection;
        }

        void read() {
            parser.add(connection.takeBytes());
            HttpMessage request = busy ? null : parser.next();
            if (request != null) {
                busy = true;
                handle(request);
            } else if (!busy && connection.hasInputEnded()) {
                connection.close();
            }
        }

        private void handle(HttpMessage request) {
            boolean head = request.word(0).equals("HEAD");
            CompletableFuture.completedFuture(request).thenCompose(arrived -> responses.apply(state, arrived))
                    .whenComplete((response, failure) -> {
                        busy = false;
                        if (failure == null) {
                            connection.writeAll(head ? response.head() : response.bytes());
                            read();
                        } else {
                            connection.abort();
                            Hooks.failUnlessInjected("the service " + url, failure.getCause());
                        }
                    });
        }
    }
}

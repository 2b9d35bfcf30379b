package dev.heddle.api.service;

import dev.heddle.api.Fault;
import dev.heddle.api.HttpAnswer;
import dev.heddle.api.Service;
import dev.heddle.api.internal.http.HttpEndpoint;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An HTTP server on a node of its own. The application calls it with its real client. Needs processes.
 *
 * <p>Each request and each response is an event. {@link Fault#SLOW_SERVICE} delays such an event. {@link Fault#SERVICE}
 * resets the connection instead, either before the service has seen the request or after it has carried it out.
 * {@link Fault#HTTP_ERROR} answers 429 or 503 instead.
 *
 * <p>An {@code https} URL is served with a certificate that all processes of the scenario trust. The factories throw an
 * {@link IllegalArgumentException} unless the URL is like {@code http://payments:8080}.
 *
 * @param <S> the handler, which holds the state of the service
 */
public interface HttpService<S> extends Service<S> {

    /** Returns a service without state: {@code of("http://rates", call -> new HttpAnswer(200, "1.08"))}. */
    static HttpService<?> of(String url, Function<HttpCall, HttpAnswer> handler) {
        return stateful(url, () -> handler);
    }

    /** Returns a service with a new handler in each execution: {@code stateful("http://payments", Payments::new)}. */
    static <S extends Function<HttpCall, HttpAnswer>> HttpService<S> stateful(String url, Supplier<S> handler) {
        return HttpEndpoint.of(url, handler);
    }

    /** Returns a server that refuses all connections, for a peer that the application can do without. */
    static HttpService<?> unreachable(String url) {
        return new HttpEndpoint<>(url, () -> url, null);
    }
}

package dev.heddle.akka.process;

import akka.actor.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Route;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.internal.http.HttpMessage;
import dev.heddle.jvm.SimulatedProcess;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A runner for routes of Akka HTTP without a server. That library may be missing, so only this class links to it. */
public final class Routes {

    private static final long BODY_MILLIS = 60_000;

    private Routes() {}

    /** Returns the response of a {@link Route}, which runs in an actor system of the calling process. */
    public static CompletionStage<HttpMessage> respond(Object route, String url, HttpMessage request) {
        ActorSystem system = SimulatedProcess.current().singleton(
                Routes.class, () -> ActorSystem.create("service", ConfigFactory.defaultReference()));
        HttpRequest converted = HttpRequest.create(URI.create(url).resolve(request.word(1)).toString())
                .withMethod(HttpMethods.lookup(request.word(0)).orElseThrow()).withEntity(request.body());
        for (Map.Entry<String, String> header : request.headers().entrySet()) {
            converted = header.getKey().equalsIgnoreCase("Content-Type")
                    ? converted.withEntity(ContentTypes.parse(header.getValue()), request.body())
                    : converted.addHeader(HttpHeader.parse(header.getKey(), header.getValue()));
        }
        return run((Route) route, converted, system)
                .thenCompose(response -> response.entity().toStrict(BODY_MILLIS, system).thenApply(entity -> {
                    Map<String, String> headers = HttpMessage.newHeaders();
                    response.getHeaders().forEach(header -> headers.put(header.name(), header.value()));
                    if (!entity.isKnownEmpty()) {
                        headers.put("Content-Type", entity.getContentType().toString());
                    }
                    return new HttpMessage("HTTP/1.1 " + response.status(), headers, entity.getData().toArray());
                }));
    }

    private static CompletionStage<HttpResponse> run(Route route, HttpRequest request, ActorSystem system) {
        try {
            return route.handler(system).apply(request);
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}

package dev.heddle.akka.http;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.http.javadsl.model.HttpResponse;
import akka.http.scaladsl.Http;
import akka.http.scaladsl.HttpExt;
import akka.http.scaladsl.model.HttpRequest;
import akka.stream.Materializer;
import akka.stream.SystemMaterializer;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.scaladsl.Flow;
import dev.heddle.akka.internal.Futures;
import dev.heddle.api.HttpAnswer;
import dev.heddle.harness.world.HookError;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import scala.Function1;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/** The HTTP servers of a node. They get clients' requests without a socket. */
public final class HttpServers {
    private static final long BODY_MILLIS = 60_000;
    private static final int FAILED = 500;

    private final Map<Integer, Function<HttpRequest, CompletionStage<?>>> servers = new TreeMap<>();
    private ActorSystem system;

    /**
     * Called instead of opening a socket.
     *
     * @param handler a function or a stream from requests to responses
     * @return the binding that the application expects
     */
    @SuppressWarnings("unchecked")
    public Future<Http.ServerBinding> bind(Object http, Object handler, int port) {
        system = ((HttpExt) http).system();
        Materializer materializer = SystemMaterializer.get(system).materializer();
        servers.put(port, handler instanceof Flow<?, ?, ?> flow
                ? request -> Source.single(request).via(((Flow<HttpRequest, Object, Object>) flow).asJava())
                        .runWith(Sink.head(), materializer)
                : request -> Futures.toJava(((Function1<HttpRequest, Future<Object>>) handler).apply(request)));
        return Future.successful(new Http.ServerBinding(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                () -> {
                    servers.remove(port);
                    return Future.successful(BoxedUnit.UNIT);
                },
                timeout -> {
                    servers.remove(port);
                    return Future.successful(Http.HttpServerTerminated$.MODULE$);
                }));
    }

    /** Returns true if the application listens on any port. */
    public boolean any() {
        return !servers.isEmpty();
    }

    /** Handles a client's request, and answers with an {@link HttpAnswer}. */
    public void handle(String text, ActorRef client) {
        HttpCommand command = HttpCommand.parse(text);
        Materializer materializer = SystemMaterializer.get(system).materializer();
        server(command.port()).apply((HttpRequest) command.request())
                .thenCompose(response -> ((HttpResponse) response).entity().toStrict(BODY_MILLIS, materializer)
                        .thenApply(body -> new HttpAnswer(
                                ((HttpResponse) response).status().intValue(), body.getData().utf8String())))
                .exceptionally(failed -> {
                    system.log().error(failed, "the request {} failed", text);
                    return new HttpAnswer(FAILED, "");
                })
                .thenAccept(answer -> client.tell(answer, ActorRef.noSender()));
    }

    private Function<HttpRequest, CompletionStage<?>> server(int port) {
        if (port == 0 && servers.size() > 1) {
            throw HookError.wrong("a command for an HTTP server", "names no port, and the application listens on "
                    + servers.keySet() + "; put the port before the path, as in GET :8080/seats/7");
        } else if (port != 0 && !servers.containsKey(port)) {
            throw HookError.wrong("a command for an HTTP server",
                    "names the port " + port + ", but the application listens on " + servers.keySet());
        }
        return port == 0 ? servers.values().iterator().next() : servers.get(port);
    }
}

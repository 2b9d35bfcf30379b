package dev.heddle.examples.explanations;

import akka.actor.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;

/** A pool that sends a POST on a connection which the server is closing as idle (akka/akka-http#3806). */
class KeepAliveRace {
    /** Closes a connection that has been idle for five seconds. */
    static void backend(String[] arguments) {
        var system = ActorSystem.create("backend",
                ConfigFactory.parseString("akka.http.server.idle-timeout = 5s").withFallback(ConfigFactory.load()));
        Http.get(system).newServerAt("0.0.0.0", 9000).bindSync(request -> {
            request.discardEntityBytes(system);
            return HttpResponse.create().withEntity("stored");
        });
    }

    /** Forwards each request as a POST, through the connection pool. */
    static void frontend(String[] arguments) {
        var system = ActorSystem.create("frontend",
                ConfigFactory.parseString(arguments[0]).withFallback(ConfigFactory.load()));
        Http.get(system).newServerAt("0.0.0.0", 8080).bind((HttpRequest request) -> Http.get(system)
                .singleRequest(HttpRequest.POST("http://backend:9000/orders").withEntity("order"))
                .thenCompose(response -> response.entity().toStrict(3000, system))
                .handle((entity, failure) -> failure == null
                        ? HttpResponse.create().withEntity(entity)
                        : HttpResponse.create().withStatus(502).withEntity(failure.toString())));
    }

    static Scenario scenario(Setup setup) {
        boolean keeps = setup.bug("keeps-idle", "the pool keeps idle connections longer than the server does");
        var backend = Scenario.process("backend", KeepAliveRace::backend);
        // Akka HTTP 10.2.4 does not support this setting; later releases do.
        var frontend = Scenario.process("frontend", KeepAliveRace::frontend,
                keeps ? "" : "akka.http.host-connection-pool.keep-alive-timeout = 3s");
        return Scenario.processes(backend, frontend)
                .clientsSend(frontend, rng -> "GET /buy/" + rng.number())
                .never("closed-unexpectedly", s -> s.replies(HttpReply.class).stream()
                        .anyMatch(answer -> answer.status() == 502 && !answer.body().contains("Connect(")))
                .check(Property.repliesToEachCommand(Duration.ofMinutes(1)));
    }
}

package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;

/** A download is joined without a timeout. Each request that the server never answers blocks a thread forever. */
final class Things {
    private static final String SERVER = "http://models.example.com:8080";

    record Create(long thing, String model) {}

    static final class Registry extends AbstractActor {
        private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final Executor models = getContext().getSystem().dispatchers().lookup("models");
        private final boolean noTimeout;

        Registry(boolean noTimeout) {
            this.noTimeout = noTimeout;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Create.class, create -> {
                var reply = CompletableFuture.supplyAsync(
                        () -> "thing " + create.thing() + " has " + download(create.model()).join(), models);
                Patterns.pipe(reply, getContext().getDispatcher()).to(getSender());
            }).build();
        }

        private CompletableFuture<String> download(String model) {
            var request = HttpRequest.newBuilder(URI.create(SERVER + "/" + model));
            if (!noTimeout) {
                request.timeout(Duration.ofSeconds(10));
            }
            return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).thenApply(HttpResponse::body);
        }
    }

    static Scenario scenario(Setup setup) {
        boolean noTimeout = setup.bug("no-timeout", "a request has no timeout");
        return Scenario.processes(1, () -> ActorSystem.create("things")
                .actorOf(Props.create(Registry.class, () -> new Registry(noTimeout)), "registry"))
                .config("""
                        models.type = Dispatcher
                        models.executor = thread-pool-executor
                        models.thread-pool-executor.fixed-pool-size = 4
                        """)
                .uses(HttpService.of(SERVER, call -> new HttpReply(200, "a switch")))
                .clientsSend("/user/registry", rng -> new Create(rng.number(), rng.oneOf("lamp", "fan", "pump")))
                .check(Property.repliesToEachCommand(Duration.ofMinutes(1)),
                        Property.staysAvailable(Duration.ofMinutes(1)))
                .tolerates(Fault.SERVICE, Fault.SLOW_SERVICE);
    }
}

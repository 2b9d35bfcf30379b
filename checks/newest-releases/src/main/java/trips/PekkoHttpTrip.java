package trips;

import dev.heddle.api.Scenario;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.server.Directives;

/** A route of Pekko HTTP. */
final class PekkoHttpTrip {
    static Scenario scenario() {
        return RoundTrips.served(PekkoHttpTrip::serve);
    }

    private static void serve() throws Exception {
        Http.get(ActorSystem.create("trip")).newServerAt("0.0.0.0", RoundTrips.PORT)
                .bind(Directives.get(() -> Directives.complete(RoundTrips.REPLY))).toCompletableFuture().get();
    }
}

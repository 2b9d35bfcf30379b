package trips;

import dev.heddle.api.Scenario;
import play.mvc.Results;
import play.routing.RoutingDsl;
import play.server.Server;

/** An embedded Play server. */
final class PlayTrip {
    static Scenario scenario() {
        return RoundTrips.served(PlayTrip::serve);
    }

    private static void serve() throws Exception {
        Server.forRouter(RoundTrips.PORT, components -> RoutingDsl.fromComponents(components).GET(RoundTrips.PATH)
                .routingTo(request -> Results.ok(RoundTrips.REPLY)).build());
    }
}

package trips;

import dev.heddle.api.Scenario;
import io.vertx.core.Vertx;

/** A Vert.x HTTP server. */
final class VertxTrip {
    static Scenario scenario() {
        return RoundTrips.served(VertxTrip::serve);
    }

    private static void serve() throws Exception {
        Vertx.vertx().createHttpServer().requestHandler(request -> request.response().end(RoundTrips.REPLY))
                .listen(RoundTrips.PORT).await();
    }
}

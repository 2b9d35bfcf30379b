package trips;

import dev.heddle.api.Scenario;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnection;

/** A query with the PostgreSQL client of Vert.x, which has its own DNS resolver. */
final class VertxPgTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(VertxPgTrip::call);
    }

    private static String call() throws Exception {
        PgConnection connection = PgConnection.connect(Vertx.vertx(), "postgresql://app:secret@db/trips").await();
        return connection.query(RoundTrips.QUERY).execute().await().iterator().next().getString(0);
    }
}

package trips;

import dev.heddle.api.Scenario;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import reactor.core.publisher.Flux;

/** A query with PostgreSQL's R2DBC driver. */
final class R2dbcTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(R2dbcTrip::call);
    }

    private static String call() throws Exception {
        return Flux.usingWhen(ConnectionFactories.get("r2dbc:postgresql://app:secret@db/trips").create(),
                connection -> Flux.from(connection.createStatement(RoundTrips.QUERY).execute())
                        .flatMap(result -> result.map(row -> row.get(0, String.class))),
                Connection::close).blockLast();
    }
}

package trips;

import dev.heddle.api.Scenario;
import org.postgresql.ds.PGSimpleDataSource;

/** A query with PostgreSQL's JDBC driver. */
final class PgJdbcTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(PgJdbcTrip::call);
    }

    private static String call() throws Exception {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(RoundTrips.JDBC_URL);
        return RoundTrips.query(source);
    }
}

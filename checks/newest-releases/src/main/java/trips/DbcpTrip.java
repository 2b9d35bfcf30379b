package trips;

import dev.heddle.api.Scenario;
import org.apache.commons.dbcp2.BasicDataSource;

/** A query through a Commons DBCP pool. */
final class DbcpTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(DbcpTrip::call);
    }

    private static String call() throws Exception {
        try (BasicDataSource pool = new BasicDataSource()) {
            pool.setUrl(RoundTrips.JDBC_URL);
            return RoundTrips.query(pool);
        }
    }
}

package trips;

import com.zaxxer.hikari.HikariDataSource;
import dev.heddle.api.Scenario;

/** A query through a HikariCP pool. */
final class HikariTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(HikariTrip::call);
    }

    private static String call() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(RoundTrips.JDBC_URL);
            return RoundTrips.query(pool);
        }
    }
}

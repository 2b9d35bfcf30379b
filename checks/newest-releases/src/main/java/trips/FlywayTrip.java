package trips;

import dev.heddle.api.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import org.flywaydb.core.Flyway;

/** A query for a table that Flyway has created in a new schema. */
final class FlywayTrip {
    static Scenario scenario() {
        return RoundTrips.callingPostgres(FlywayTrip::call);
    }

    private static String call() throws Exception {
        Path scripts = Files.createDirectories(Path.of("migrations"));
        Files.writeString(scripts.resolve("V1__copy.sql"), "CREATE TABLE replies AS SELECT * FROM public.replies;");
        Flyway flyway = Flyway.configure().dataSource(RoundTrips.JDBC_URL + "&currentSchema=migrated", "app", "secret")
                .schemas("migrated").locations("filesystem:" + scripts).load();
        flyway.migrate();
        return RoundTrips.query(flyway.getConfiguration().getDataSource());
    }
}

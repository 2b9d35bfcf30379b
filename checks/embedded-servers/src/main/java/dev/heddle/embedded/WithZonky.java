package dev.heddle.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zonky.test.db.postgres.embedded.DatabaseConnectionPreparer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.junit5.EmbeddedPostgresExtension;
import io.zonky.test.db.postgres.junit5.PreparedDbExtension;
import io.zonky.test.db.postgres.junit5.SingleInstancePostgresExtension;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** JUnit 5 tests with zonky's embedded PostgreSQL that must pass. */
class WithZonky {
    static final DatabaseConnectionPreparer STOCK =
            connection -> connection.createStatement().execute("CREATE TABLE stock AS SELECT 3 AS count");

    @RegisterExtension
    final SingleInstancePostgresExtension single = EmbeddedPostgresExtension.singleInstance();

    @RegisterExtension
    final PreparedDbExtension prepared = EmbeddedPostgresExtension.preparedDatabase(STOCK);

    @RepeatedTest(2)
    void eachTestHasItsOwnDatabases() throws SQLException {
        STOCK.prepare(single.getEmbeddedPostgres().getPostgresDatabase());
        assertEquals("2", value(prepared.getTestDatabase(), "UPDATE stock SET count = count - 1 RETURNING count"));
    }

    @Test
    void builder() throws Exception {
        var builder = EmbeddedPostgres.builder().setPort(6543).setServerConfig("work_mem", "'5 MB'")
                .setLocaleConfig("locale", "en_US.UTF-8").setConnectConfig("ApplicationName", "shop");
        DataSource database;
        try (EmbeddedPostgres server = builder.start()) {
            database = server.getPostgresDatabase();
            assertEquals("5MB", value(database, "SHOW work_mem"));
            assertEquals("shop", value(database, "SHOW application_name"));
        }
        assertThrows(SQLException.class, database::getConnection);
    }

    static String value(DataSource database, String query) throws SQLException {
        try (Connection connection = database.getConnection();
                ResultSet rows = connection.createStatement().executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }
}

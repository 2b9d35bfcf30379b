package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.dockerjava.api.model.PortBinding;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;

/** PostgreSQL tests that must pass. */
// Only the deprecated classes exist in both versions.
@SuppressWarnings("deprecation")
@Testcontainers(disabledWithoutDocker = true)
class WithPostgres {
    @Container
    private static final PostgreSQLContainer<?> SHOP = new PostgreSQLContainer<>("postgres:9.6")
            .withDatabaseName("shop").withInitScript("init/1-stock.sql").withNetwork(Network.newNetwork())
            .withCommand("postgres -c max_connections=42 --work-mem=5MB").withLogConsumer(frame -> {});

    /** The "singleton container" pattern from the Testcontainers manual. */
    private static final class Singleton {
        static final PostgreSQLContainer<?> DATABASE = new PostgreSQLContainer<>(
                DockerImageName.parse("example/database:1").asCompatibleSubstituteFor("postgres"));

        static {
            DATABASE.start();
        }
    }

    @Test
    void settings() throws SQLException {
        assertEquals("shop 42 5MB 3", Sql.value(SHOP, "SELECT concat_ws(' ', current_database(),"
                + " current_setting('max_connections'), current_setting('work_mem'), count) FROM stock"));
        assertThrows(SQLException.class, () -> Sql.value(SHOP.getJdbcUrl() + "&user=test&password=no", "SELECT 1"));
    }

    @Test
    void singleton() throws SQLException {
        assertEquals("test", Sql.value(Singleton.DATABASE, "SELECT current_database()"));
    }

    @Test
    void url() throws SQLException {
        assertEquals("3", Sql.value("jdbc:tc:postgresql:15:///test?TC_INITSCRIPT=init/1-stock.sql", "TABLE stock"));
    }

    @Test
    void stopLosesConnectionsAndData() throws SQLException {
        try (var database = new PostgreSQLContainer<>("postgres:15")) {
            database.start();
            Connection connection = database.createConnection("");
            connection.createStatement().execute("CREATE TABLE lost ()");
            database.stop();
            assertFalse(database.isRunning() || connection.isValid(1));
            database.start();
            assertEquals(null, Sql.value(database, "SELECT to_regclass('lost')"));
        }
    }

    @Test
    void scriptsAndFixedPort() throws SQLException {
        try (GenericContainer<?> database = new GenericContainer<>("postgres:15")) {
            database.withClasspathResourceMapping("init", "/docker-entrypoint-initdb.d", BindMode.READ_WRITE)
                    .withCopyToContainer(
                            Transferable.of("UPDATE stock SET count = 4"), "/docker-entrypoint-initdb.d/2.sql")
                    .withCreateContainerCmdModifier(
                            command -> command.getHostConfig().withPortBindings(PortBinding.parse("6543:5432")));
            assertThrows(ContainerLaunchException.class, database::start);
            database.withEnv("POSTGRES_HOST_AUTH_METHOD", "trust").start();
            assertEquals("4", Sql.value("jdbc:postgresql://localhost:6543/postgres?user=postgres", "TABLE stock"));
        }
    }

    @Test
    void serverOfTheSetting() throws SQLException {
        assertEquals("3", Sql.value("jdbc:postgresql://localhost:5433/shop?user=ann&password=secret", "TABLE stock"));
    }
}

package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.DockerComposeContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** Tests with PostgreSQL in a Compose file that must pass. */
class ComposedPostgres {
    static final File FILE = new File("src/main/resources/compose.yml");

    private static final String ARCHIVE = "jdbc:postgresql://localhost:6544/archive?user=postgres";

    @Test
    void serviceWithDependency() throws SQLException {
        try (var compose = new ComposeContainer(FILE)) {
            compose.withServices("shop").withEnv("DATABASE", "shop").withEnv("POSTGRES_USER", "ann")
                    .withExposedService("shop", 5432, Wait.forLogMessage(".*ready.*", 2)).start();
            String url = "jdbc:postgresql://%s:%d/shop?user=ann&password=no"
                    .formatted(compose.getServiceHost("shop", 5432), compose.getServicePort("shop-1", 5432));
            assertEquals("3", Sql.value(url, "TABLE stock"));
            assertEquals("5MB", Sql.value(url, "SHOW work_mem"));
            assertEquals("$", Sql.value(url, "SHOW shop.currency"));
            assertEquals("1", Sql.value(ARCHIVE, "SELECT 1"));
            assertTrue(compose.getContainerByServiceName("archive").orElseThrow().isRunning());
            assertThrows(IllegalArgumentException.class, () -> compose.getServicePort("archive", 5432));
        }
        assertThrows(SQLException.class, () -> Sql.value(ARCHIVE, "SELECT 1"));
    }

    @Test
    @SuppressWarnings("deprecation")
    void olderClass() throws SQLException {
        try (DockerComposeContainer<?> compose = new DockerComposeContainer<>(FILE)) {
            compose.withServices("archive").withExposedService("archive_1", 5432).start();
            int port = compose.getServicePort("archive", 5432);
            assertEquals("1", Sql.value("jdbc:postgresql://localhost:" + port + "/archive?user=postgres", "SELECT 1"));
            assertEquals("1", Sql.value(ARCHIVE, "SELECT 1"));
        }
    }

    @Test
    void misspelledService() {
        try (var compose = new ComposeContainer(FILE).withServices("archive").withExposedService("archiv", 5432)) {
            assertThrows(RuntimeException.class, compose::start);
        }
    }
}

package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** A test that is flaky, and one that always fails. */
@SuppressWarnings("deprecation")
@Testcontainers
class Mistaken {
    @Container
    private static final PostgreSQLContainer<?> SHOP =
            new PostgreSQLContainer<>("postgres:9.6").withInitScript("init/1-stock.sql");

    @Test
    void readsTooEarly() throws Exception {
        var sale = new FutureTask<>(() -> Sql.value(SHOP, "UPDATE stock SET count = 2 RETURNING count"));
        new Thread(sale, "seller").start();
        Thread.sleep(1);
        String count = Sql.value(SHOP, "SELECT count FROM stock");
        sale.get();
        assertEquals("2", count);
    }

    @Test
    void needsItsVersion() throws SQLException {
        Sql.value(SHOP, "SELECT pg_current_xlog_location()");
    }
}

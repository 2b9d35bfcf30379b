package dev.heddle.containers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.time.Duration;
import org.testcontainers.containers.PostgreSQLContainer;

/** Processes that crash. Each incarnation has its own container. */
@SuppressWarnings("deprecation")
public final class CrashingShop {
    private CrashingShop() {}

    public static Scenario scenario() {
        return Scenario.processes(2, () -> {
            var database = new PostgreSQLContainer<>("postgres:15").withInitScript("init/1-stock.sql");
            database.start();
            assertEquals("2", Sql.value(database, "UPDATE stock SET count = count - 1 RETURNING count"));
            Thread.sleep(Duration.ofDays(1).toMillis());
        }).tolerates(Fault.CRASH);
    }
}

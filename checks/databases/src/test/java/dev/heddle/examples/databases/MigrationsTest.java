package dev.heddle.examples.databases;

import dev.heddle.Heddle;
import dev.heddle.api.ApplicationMain;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.junit.jupiter.api.Test;

/** Flyway and Liquibase on {@link Postgres}. */
class MigrationsTest {

    private static final String URL = "jdbc:postgresql://db:5432/shop";
    private static final String CRASH = "no-uncaught-exception Runtime.halt(9)@" + MigrationsTest.class.getName()
            + "$1.handle from org.flywaydb.core.internal.callback.DefaultCallbackExecutor.handleEvent";

    @Test
    void flywayRepeatsAMigrationThatACrashHasUndone() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> migrating(MigrationsTest::flyway).accepts(CRASH));
    }

    @Test
    void liquibaseAppliesAChangeThatIsOnlyForPostgres() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> migrating(MigrationsTest::liquibase));
    }

    static void flyway() throws Exception {
        Path directory = Files.createDirectories(Path.of("migrations"));
        Files.writeString(directory.resolve("V1__orders.sql"), "CREATE TABLE orders (id INT PRIMARY KEY);");
        Files.writeString(directory.resolve("V2__invoices.sql"), "CREATE TABLE invoices (id INT PRIMARY KEY);");
        Flyway.configure().dataSource(URL, "shop", "").locations("filesystem:" + directory)
                .callbacks(new BaseCallback() {
                    @Override
                    public void handle(Event event, Context context) {
                        if (event == Event.AFTER_EACH_MIGRATE && new File("crashed-once").mkdir()) {
                            Runtime.getRuntime().halt(9);
                        }
                    }
                }).load().migrate();
    }

    @SuppressWarnings("deprecation")
    static void liquibase() throws Exception {
        System.setProperty("liquibase.analytics.enabled", "false");
        Path directory = Files.createDirectories(Path.of("migrations"));
        Files.writeString(directory.resolve("changes.sql"), """
                --liquibase formatted sql
                --changeset shop:1
                CREATE TABLE orders (id INT PRIMARY KEY);
                --changeset shop:2 dbms:postgresql
                CREATE TABLE invoices (id INT PRIMARY KEY);
                """);
        try (var connection = new JdbcConnection(DriverManager.getConnection(URL, "shop", ""))) {
            new Liquibase("changes.sql", new DirectoryResourceAccessor(directory), connection).update("");
        }
    }

    private static Scenario migrating(ApplicationMain migration) {
        var database = Postgres.at(URL);
        return Scenario.processes(1, () -> {
            migration.run();
            Thread.sleep(Long.MAX_VALUE);
        }).uses(database).eventually("migrated", Duration.ofMinutes(1),
                s -> s.of(database).keySet().containsAll(List.of("orders", "invoices")));
    }
}

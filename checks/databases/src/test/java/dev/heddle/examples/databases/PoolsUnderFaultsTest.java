package dev.heddle.examples.databases;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.Result;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import reactor.core.publisher.Flux;

/** Tests three pooled {@link Postgres} clients. Each retries failed inserts, so it must survive every fault. */
class PoolsUnderFaultsTest {

    private static final String URL = "postgresql://db:5432/shop?user=shop";
    private static final String SCHEMA = "CREATE TABLE numbers (n INT PRIMARY KEY)";
    private static final String INSERT = "INSERT INTO numbers VALUES ($1) ON CONFLICT DO NOTHING";
    private static final int NUMBERS = 20;

    private interface NumberTable {
        void insert(int number) throws Exception;
    }

    @Test
    void hikariRecovers() {
        Heddle.settings().seed(1).executions(5).fuzz(() -> inserting(PoolsUnderFaultsTest::hikari));
    }

    @Test
    void r2dbcRecovers() {
        Heddle.settings().seed(1).executions(5).fuzz(() -> inserting(PoolsUnderFaultsTest::r2dbc));
    }

    @Test
    void vertxRecovers() {
        Heddle.settings().seed(1).executions(5).fuzz(() -> inserting(PoolsUnderFaultsTest::vertx));
    }

    @Test
    void explainsAnR2dbcStatementWithItsSourceLine() {
        assertLocatesInsert(() -> Heddle.fuzz(() -> forbiddingRows(PoolsUnderFaultsTest::r2dbc)));
    }

    @Test
    void explainsAVertxStatementWithItsSourceLine() {
        assertLocatesInsert(() -> Heddle.fuzz(() -> forbiddingRows(PoolsUnderFaultsTest::vertx)));
    }

    private static void assertLocatesInsert(Executable search) {
        String explanation = assertThrows(AssertionError.class, search).getMessage();
        assertTrue(explanation.lines().anyMatch(line -> line.contains("INSERT INTO numbers VALUES (0)")
                && line.contains("PoolsUnderFaultsTest.java:")), explanation);
    }

    private static NumberTable hikari() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:" + URL + "&socketTimeout=5");
        pool.setMaximumPoolSize(2);
        return number -> {
            try (var connection = pool.getConnection();
                    var insert = connection.prepareStatement(INSERT.replace("$1", "?"))) {
                insert.setInt(1, number);
                insert.execute();
            }
        };
    }

    private static NumberTable r2dbc() {
        var pool = ConnectionFactories.get("r2dbc:pool:postgresql://shop@db/shop?initialSize=1");
        return number -> Flux.usingWhen(pool.create(),
                connection -> Flux.from(connection.createStatement(INSERT).bind(0, number).execute())
                        .flatMap(Result::getRowsUpdated),
                Connection::close).blockLast(Duration.ofSeconds(5));
    }

    private static NumberTable vertx() {
        var pool = PgBuilder.pool().connectingTo(URL).using(Vertx.vertx()).build();
        return number -> pool.preparedQuery(INSERT).execute(Tuple.of(number)).toCompletionStage()
                .toCompletableFuture().get(5, TimeUnit.SECONDS);
    }

    private static Scenario inserting(Supplier<NumberTable> client) {
        var database = Postgres.at(URL).sql(SCHEMA);
        return Scenario.processes(1, () -> fill(client.get())).uses(database)
                .tolerates(Fault.CRASH, Fault.SHUTDOWN, Fault.PARTITION, Fault.SERVICE, Fault.TOO_MANY_CONNECTIONS)
                .runsFor(Duration.ofSeconds(NUMBERS))
                .eventually("filled", Duration.ofMinutes(3), s -> database.rows("TABLE numbers").size() == NUMBERS);
    }

    private static Scenario forbiddingRows(Supplier<NumberTable> client) {
        var database = Postgres.at(URL).sql(SCHEMA);
        return Scenario.processes(1, () -> fill(client.get())).uses(database)
                .always("empty", s -> database.rows("TABLE numbers").isEmpty());
    }

    private static void fill(NumberTable table) throws InterruptedException {
        for (int number = 0; number < NUMBERS; Thread.sleep(1000)) {
            try {
                table.insert(number);
                number++;
            } catch (Exception e) {
                System.out.println("cannot insert " + number + ": " + e);
            }
        }
        Thread.sleep(Long.MAX_VALUE);
    }
}

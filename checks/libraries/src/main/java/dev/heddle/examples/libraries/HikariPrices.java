package dev.heddle.examples.libraries;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A table in H2, which three threads read through the two connections of a HikariCP pool. */
final class HikariPrices implements Prices {
    private static final int CONNECTIONS = 2;

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(CONNECTIONS + 1);
    private final HikariDataSource pool;
    private final Consumer<String> done;

    HikariPrices(Consumer<String> done) {
        this.done = done;
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1");
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMaxLifetime(30_000);
        config.setRegisterMbeans(true);
        pool = new HikariDataSource(config);
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists prices (product int primary key, price int)");
            statement.execute("merge into prices select x, 100 * x from system_range(1, 20)");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        threads.schedule(() -> of(1), 40, TimeUnit.SECONDS);
    }

    @Override
    public CompletionStage<Integer> of(int product) {
        return CompletableFuture.supplyAsync(() -> select(product), threads);
    }

    private int select(int product) {
        try (Connection connection = pool.getConnection();
                PreparedStatement query =
                        connection.prepareStatement("select price, session_id() from prices where product = ?")) {
            query.setInt(1, product);
            ResultSet row = query.executeQuery();
            row.next();
            // An in-memory database responds immediately, so otherwise no thread would ever wait for a connection.
            Thread.sleep(50);
            done.accept(row.getInt(2) > CONNECTIONS + 2 ? "renewed connection" : "query");
            if (pool.getHikariPoolMXBean().getThreadsAwaitingConnection() > 0) {
                done.accept("wait for a connection");
            }
            return row.getInt(1);
        } catch (SQLException | InterruptedException e) {
            throw new CompletionException(e);
        }
    }
}

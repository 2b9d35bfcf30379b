package dev.heddle.examples.libraries;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/** A server that commits rows to an H2 database file, and expects to find all of them after a crash. */
public final class DurableRows {
    private static final String URL = "jdbc:h2:/var/lib/rows/database;WRITE_DELAY=0";

    private DurableRows() {}

    /** Loses rows on power loss: even without its write delay, H2 does not force a commit to disk. */
    static Scenario committed() {
        return server("COMMIT");
    }

    static Scenario forced() {
        return server("CHECKPOINT SYNC");
    }

    private static Scenario server(String afterInsert) {
        var highestRow = Scenario.fake(LongUnaryOperator.class, () -> {
            AtomicLong highest = new AtomicLong();
            return row -> highest.accumulateAndGet(row, Math::max);
        });
        return Scenario.processes(Scenario.process("server", arguments -> serve(afterInsert, highestRow.client())))
                .uses(highestRow).tolerates(Fault.CRASH, Fault.OUTAGE)
                .sometimes("rows-acknowledged", state -> state.of(highestRow).applyAsLong(0) > 1);
    }

    /** @param acknowledge reports a row to the clients, and returns the highest row that they have seen */
    private static void serve(String afterInsert, LongUnaryOperator acknowledge)
            throws SQLException, InterruptedException {
        try (Connection connection = DriverManager.getConnection(URL); Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS entries (id BIGINT PRIMARY KEY)");
            long rows = count(sql);
            if (rows < acknowledge.applyAsLong(0)) {
                throw new IllegalStateException("an acknowledged row is lost");
            }
            while (true) {
                sql.execute("INSERT INTO entries VALUES (" + ++rows + ")");
                sql.execute(afterInsert);
                rows = acknowledge.applyAsLong(rows);
                Thread.sleep(2_000);
            }
        }
    }

    private static long count(Statement sql) throws SQLException {
        try (ResultSet result = sql.executeQuery("SELECT COUNT(*) FROM entries")) {
            result.next();
            return result.getLong(1);
        }
    }
}

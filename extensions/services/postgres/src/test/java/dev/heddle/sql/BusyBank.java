package dev.heddle.sql;

import static dev.heddle.sql.Jdbc.run;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Tellers whose transfers deadlock and time out. They print all that the server tells them, including its physical
 * row addresses, transaction ids, process ids, times and random numbers.
 */
final class BusyBank {
    private static final String URL = "jdbc:postgresql://db/bank?user=teller&password=secret&socketTimeout=10";
    private static final String SCHEMA =
            """
                    CREATE EXTENSION "uuid-ossp";
                    CREATE TABLE accounts AS SELECT id, 100 AS balance, repeat('x', 500) AS padding,
                        random() AS luck, now() AS opened
                        FROM generate_series(0, 2) id;
                    """;
    private static final String UPDATE =
            "UPDATE accounts SET balance = balance + ? WHERE id = ? RETURNING ctid, xmin, luck,"
                    + " opened::text, pg_backend_pid(), clock_timestamp()::text, random(),"
                    + " gen_random_uuid(), uuid_generate_v4(),"
                    + " uuid_generate_v1(), pg_current_wal_insert_lsn(),"
                    + " (SELECT system_identifier FROM pg_control_system())";

    private BusyBank() {}

    /** The replies of one execution. */
    public interface Transcript {
        void add(String reply);
    }

    private record KeptTranscript(List<String> replies) implements Transcript {
        @Override
        public void add(String reply) {
            replies.add(reply);
        }
    }

    /** If the system property {@code bank.transcripts} names a directory, each execution writes its replies there. */
    static Scenario scenario() {
        var database = Postgres.at(URL).sql(SCHEMA).setting("lock_timeout", "1500ms")
                .setting("idle_in_transaction_session_timeout", "5s");
        var transcript = Scenario.fake(Transcript.class, () -> new KeptTranscript(new ArrayList<>()));
        String directory = System.getProperty("bank.transcripts");
        return Scenario.processes(3, () -> work(transcript.client())).uses(database).runsFor(Duration.ofSeconds(15))
                .tolerates(Fault.CRASH, Fault.SHUTDOWN, Fault.PARTITION, Fault.SERVICE, Fault.SLOW_SERVICE,
                        Fault.TOO_MANY_CONNECTIONS)
                .serverFaults(0.4)
                .always("money-stays",
                        s -> database.rows("SELECT sum(balance) FROM accounts").get(0).get(0).equals(300L))
                .eventually("transcribed", Duration.ofSeconds(1),
                        s -> save((KeptTranscript) s.of(transcript), directory));
    }

    private static boolean save(KeptTranscript transcript, String directory) {
        try {
            if (directory != null) {
                Files.write(Path.of(directory, Integer.toHexString(transcript.replies.hashCode())), transcript.replies);
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void work(Transcript transcript) throws InterruptedException {
        Consumer<String> print = reply -> {
            System.out.println(reply);
            transcript.add(reply);
        };
        for (Random random = new Random();; Thread.sleep(1000)) {
            try (Connection connection = DriverManager.getConnection(URL)) {
                connection.setAutoCommit(false);
                while (true) {
                    print.accept(run(connection, UPDATE, -1, random.nextInt(3)));
                    Thread.sleep(random.nextInt(1200));
                    print.accept(run(connection, UPDATE, 1, random.nextInt(3)));
                    connection.commit();
                }
            } catch (SQLException e) {
                print.accept("error " + e.getSQLState() + " " + e.getMessage());
            }
        }
    }
}

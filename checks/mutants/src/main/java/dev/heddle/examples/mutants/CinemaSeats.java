package dev.heddle.examples.mutants;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.mutants.SqlSession.Columns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A box office that holds a random free seat for a quarter of an hour, and turns the hold into a ticket. Each change
 * takes an advisory lock on its screening.
 */
public final class CinemaSeats {
    private static final String SCHEMA = """
            CREATE TABLE screenings (id bigserial PRIMARY KEY, film text NOT NULL, seats int NOT NULL);
            CREATE TABLE holds (id uuid PRIMARY KEY, screening_id bigint NOT NULL REFERENCES screenings,
                seat int NOT NULL, guest text NOT NULL, expires_at timestamptz NOT NULL);
            CREATE TABLE tickets (id uuid PRIMARY KEY, screening_id bigint NOT NULL REFERENCES screenings,
                seat int NOT NULL, guest text NOT NULL, sold_at timestamptz NOT NULL DEFAULT now());
            """;
    private static final String FREE_SEATS = """
            SELECT n AS seat FROM screenings s, generate_series(1, s.seats) n
            WHERE s.id = ?
                AND NOT EXISTS (SELECT FROM tickets WHERE screening_id = s.id AND seat = n)
                AND NOT EXISTS (SELECT FROM holds WHERE screening_id = s.id AND seat = n
                    AND expires_at > statement_timestamp())
            ORDER BY n""";

    private final Safeguards safeguards;
    private final SqlPool pool;

    private CinemaSeats(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(CinemaSeats.class, setup);
        return Scenario.processes(1, () -> new CinemaSeats(safeguards).start())
                .uses(SqlPool.server(SCHEMA))
                .requests("cinema-seats.http")
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private void start() throws IOException {
        new WebRoutes()
                .on("POST /screenings", this::schedule)
                .on("POST /screenings/*/holds", this::hold)
                .on("POST /screenings/*/tickets", this::buy)
                .on("GET /screenings/*/free-seats", this::showFreeSeats)
                .serve();
    }

    private WebReply schedule(WebRequest request) throws Exception {
        String insert = "INSERT INTO screenings (film, seats) VALUES (?, ?) RETURNING *";
        return WebReply.json(
                201, pool.autoCommit(sql -> sql.first(insert, request.field("film"), request.positive("seats"))));
    }

    private WebReply hold(WebRequest request) throws Exception {
        String insert = "INSERT INTO holds VALUES (?, ?, ?, ?, now() + interval '15 minutes') RETURNING *";
        return pool.transaction("hold-transaction", sql -> {
            lockScreening("hold-lock", sql, request.id());
            List<Columns> free = sql.query(FREE_SEATS, request.id());
            if (free.isEmpty()) {
                throw new RefusedRequest(409, "sold out");
            }
            long seat = free.get(ThreadLocalRandom.current().nextInt(free.size())).number("seat");
            return WebReply.json(201, sql.first(insert, UUID.randomUUID(), request.id(), seat, request.field("guest")));
        });
    }

    private WebReply buy(WebRequest request) throws Exception {
        UUID holdId = UUID.fromString(request.field("hold"));
        String select = "SELECT * FROM holds WHERE id = ? AND screening_id = ? AND expires_at > statement_timestamp()";
        String insert = "INSERT INTO tickets (id, screening_id, seat, guest) VALUES (?, ?, ?, ?) RETURNING *";
        return pool.transaction("buy-transaction", sql -> {
            lockScreening("buy-lock", sql, request.id());
            Columns hold = sql.first(select, holdId, request.id());
            Columns ticket =
                    sql.first(insert, UUID.randomUUID(), request.id(), hold.number("seat"), hold.text("guest"));
            sql.update("DELETE FROM holds WHERE id = ?", holdId);
            return WebReply.json(201, ticket);
        });
    }

    private void lockScreening(String site, SqlSession sql, long id) throws SQLException {
        if (safeguards.keeps(site)) {
            sql.query("SELECT pg_advisory_xact_lock(?)", id);
        }
    }

    private WebReply showFreeSeats(WebRequest request) throws Exception {
        List<Columns> free = pool.autoCommit(sql -> sql.query(FREE_SEATS, request.id()));
        return WebReply.json(200, free.stream().map(row -> row.number("seat")).toList());
    }
}

package dev.heddle.examples.mutants;

import static java.util.stream.Collectors.joining;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * A hospital's rota, on two nodes, with XML replies. A shift has at most three doctors, and its last doctor cannot
 * leave. Serializable transactions enforce both rules.
 */
public final class DutyRota {
    private static final String SCHEMA = """
            CREATE TABLE shifts (id bigserial PRIMARY KEY, ward text NOT NULL, day date NOT NULL);
            CREATE TABLE duties (shift_id bigint NOT NULL REFERENCES shifts, doctor text NOT NULL);
            CREATE INDEX ON duties (shift_id);
            """;
    private static final String SERIALIZATION_FAILURE = "40001";
    private static final int MAX_ATTEMPTS = 5;
    private static final int MAX_DOCTORS = 3;

    private final Safeguards safeguards;
    private final SqlPool pool;

    private DutyRota(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(DutyRota.class, setup);
        return Scenario.processes(2, () -> new DutyRota(safeguards).start())
                .uses(SqlPool.server(SCHEMA))
                .requests("duty-rota.http")
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private void start() throws IOException {
        new WebRoutes()
                .on("POST /shifts", this::plan)
                .on("POST /shifts/*/doctors", this::join)
                .on("DELETE /shifts/*/doctors/*", this::leave)
                .on("GET /shifts/*", request -> pool.autoCommit(sql -> show(sql, request.id())))
                .serve();
    }

    private WebReply plan(WebRequest request) throws Exception {
        String insert = "INSERT INTO shifts (ward, day) VALUES (?, ?::date) RETURNING id";
        return WebReply.text(201,
                pool.autoCommit(sql -> sql.first(insert, request.field("ward"), request.field("day")).text("id")));
    }

    private WebReply join(WebRequest request) throws Exception {
        String doctor = request.field("doctor");
        return serializable("join-transaction", "join-isolation", sql -> {
            List<String> doctors = doctors(sql, request.id());
            if (doctors.contains(doctor)) {
                throw new RefusedRequest(409, "already on duty");
            }
            if (doctors.size() >= MAX_DOCTORS) {
                throw new RefusedRequest(409, "the shift is full");
            }
            sql.update("INSERT INTO duties VALUES (?, ?)", request.id(), doctor);
            return show(sql, request.id());
        });
    }

    private WebReply leave(WebRequest request) throws Exception {
        String doctor = request.part(2);
        return serializable("leave-transaction", "leave-isolation", sql -> {
            List<String> doctors = doctors(sql, request.id());
            if (!doctors.contains(doctor)) {
                throw new RefusedRequest(404, "not on duty");
            }
            if (doctors.size() == 1) {
                throw new RefusedRequest(409, "the last doctor cannot leave");
            }
            sql.update("DELETE FROM duties WHERE shift_id = ? AND doctor = ?", request.id(), doctor);
            return show(sql, request.id());
        });
    }

    private WebReply serializable(String transactionSite, String isolationSite, SqlPool.Work<WebReply> work)
            throws Exception {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return pool.transaction(transactionSite, sql -> {
                    if (safeguards.keeps(isolationSite)) {
                        sql.update("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE");
                    }
                    return work.run(sql);
                });
            } catch (SQLException e) {
                if (!SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
        throw new RefusedRequest(409, "the shift keeps changing");
    }

    private static List<String> doctors(SqlSession sql, long shiftId) throws SQLException {
        sql.first("SELECT id FROM shifts WHERE id = ?", shiftId);
        return sql.query("SELECT doctor FROM duties WHERE shift_id = ? ORDER BY doctor", shiftId).stream()
                .map(row -> row.text("doctor"))
                .toList();
    }

    private static WebReply show(SqlSession sql, long shiftId) throws SQLException {
        String doctors = doctors(sql, shiftId).stream()
                .map(doctor -> "<doctor>" + doctor.replace("&", "&amp;").replace("<", "&lt;") + "</doctor>")
                .collect(joining());
        return new WebReply(200, "application/xml", "<shift id=\"" + shiftId + "\">" + doctors + "</shift>");
    }
}

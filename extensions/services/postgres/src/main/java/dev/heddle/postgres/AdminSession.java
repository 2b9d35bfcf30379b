package dev.heddle.postgres;

import dev.heddle.lockstep.LockstepProcess;
import dev.heddle.postgres.WireMessage.MessageStream;
import dev.heddle.postgres.WireMessage.ServerError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Heddle's own session with a server. It is read-only by default, and does not wait for locks. */
final class AdminSession {
    /** The error for a query that would have to wait. The session cannot be used afterwards. */
    static final ServerError BLOCKED = new ServerError("55P03", "a transaction holds a table lock that blocks reads");

    private static final String PROTOCOL_3 = "\0\3\0\0";
    /** The settings that make results independent of the user's settings. A snapshot cannot write temporary files. */
    private static final String OPTIONS = "--client_encoding=UTF8 --DateStyle=ISO --TimeZone=UTC --bytea_output=hex"
            + " --default_transaction_read_only=on --default_transaction_isolation=read\\ committed --work_mem=1GB"
            + " --track_counts=off --max_parallel_workers_per_gather=0 --idle_session_timeout=0";

    final String database;

    private final LockstepProcess backend;
    private final MessageStream replies = new MessageStream();
    /** The number of requests that the server has not finished. The first one is the login. */
    private int unfinished = 1;

    /** The rows of a query, or its error. */
    record QueryResult(List<List<Object>> rows, Optional<ServerError> error) {}

    /** @param asReplica true to use a replication connection slot, which the application's sessions cannot take */
    AdminSession(LockstepProcess backend, String database, boolean asReplica) {
        this.backend = backend;
        this.database = database;
        backend.client().send(WireMessage.encode(WireMessage.STARTUP,
                PROTOCOL_3
                        + String.join("\0", "user", Postmaster.ADMIN, "database", database, "replication",
                                asReplica ? "database" : "off", "options", OPTIONS, "\0")));
    }

    boolean isUsable() {
        return !backend.hasEnded() && unfinished == 0;
    }

    QueryResult query(String sql, long nowMicros) throws IOException {
        backend.client().send(WireMessage.encode('Q', sql + "\0"));
        unfinished++;
        do {
            backend.run(nowMicros);
        } while (backend.isCommitting());
        replies.add(backend.client().take());
        List<List<Object>> rows = new ArrayList<>();
        List<Integer> types = List.of();
        ServerError error = null;
        for (WireMessage reply = replies.next(true); reply != null; reply = replies.next(true)) {
            switch (reply.type()) {
                case 'T' -> types = reply.columnTypes();
                case 'D' -> rows.add(row(types, reply.values()));
                case 'E' -> error = reply.error();
                case 'Z' -> unfinished--;
                default -> {}
            }
        }
        if (error == null && backend.hasEnded()) {
            throw new IOException("PostgreSQL exited during the query " + sql);
        }
        return new QueryResult(List.copyOf(rows),
                Optional.ofNullable(error == null && unfinished > 0 ? BLOCKED : error));
    }

    /** Ends the session, unless it is waiting for a lock. */
    void close(long nowMicros) throws IOException {
        backend.client().endOutput();
        if (!backend.hasEnded()) {
            backend.run(nowMicros);
        }
    }

    private static List<Object> row(List<Integer> types, List<byte[]> values) {
        return IntStream.range(0, values.size()).mapToObj(i -> SqlType.parse(types.get(i), values.get(i))).toList();
    }
}

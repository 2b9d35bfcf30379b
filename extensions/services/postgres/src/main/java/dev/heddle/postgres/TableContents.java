package dev.heddle.postgres;

import dev.heddle.extensions.trials.data.OutcomeSource;
import dev.heddle.extensions.trials.data.StoredPayloads;
import dev.heddle.extensions.trials.data.TextDocuments;
import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.lockstep.LockstepService;
import dev.heddle.lockstep.ProcessTree;
import dev.heddle.lockstep.RealWorld;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The committed rows of all tables in one run of a server, as the outcome of requests.
 *
 * <p>Unlike a property's queries, these run in a session of the server itself, which is many times faster than a
 * snapshot. They do affect the server, but they are part of a script, and so happen in each of its replays.
 */
final class TableContents {
    /** Selects each table's quoted and plain name, its writable columns, and the columns that the server assigns. */
    private static final String TABLES = """
            SELECT format('%I.%I', nspname, relname),
                CASE nspname WHEN 'public' THEN '' ELSE nspname || '.' END || relname,
                string_agg(quote_ident(attname), ', ' ORDER BY attnum) FILTER (WHERE attgenerated = ''),
                coalesce(string_agg(attname, ',') FILTER (WHERE attidentity <> ''
                    OR pg_get_expr(adbin, adrelid) LIKE 'nextval(%'), '')
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
                JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
                LEFT JOIN pg_attrdef ON adrelid = c.oid AND adnum = attnum
            WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)'
            GROUP BY nspname, relname ORDER BY 1""";
    /** Replaces all rows of a table, given its name, its columns and the literals of the rows. */
    private static final String REPLACEMENT = " DELETE FROM %1$s; INSERT INTO %1$s (%2$s) OVERRIDING SYSTEM VALUE"
            + " SELECT %2$s FROM unnest(ARRAY[%3$s]::%1$s[]);";

    private static final String SEQUENCES = """
            SELECT format('SELECT setval(%L, %s, %L);', format('%I.%I', schemaname, sequencename),
              coalesce(last_value, start_value), last_value IS NOT NULL) FROM pg_sequences""";

    private static final String ADVANCE_SEQUENCES = """
            BEGIN READ WRITE;
            SELECT setval(name, (position + skipped)::bigint) FROM (
                SELECT format('%I.%I', schemaname, sequencename) AS name, min_value, max_value,
                    coalesce(last_value, start_value) AS position,
                    100.0 * increment_by * row_number() OVER (ORDER BY schemaname, sequencename) AS skipped
                FROM pg_sequences) sequences
            WHERE position + 2 * skipped BETWEEN min_value AND max_value;
            COMMIT""";

    private final ProcessTree server;
    private final ServiceProcess host;
    private final String database;
    private final Map<Table, Contents> contents = new LinkedHashMap<>();
    private Optional<AdminSession> session = Optional.empty();
    private long commitsRead = -1;

    private record Table(String quoted, String name, String columns, Set<String> generated) {}

    /**
     * The rows of a table.
     *
     * @param version a text that changes whenever a row does
     * @param rows each row as a literal of the table's type
     */
    private record Contents(String version, List<String> rows, List<Map<?, ?>> documents) {}

    /** Thrown if a query fails or would have to wait. The session is then of no further use. */
    private static final class UnreadableTablesException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    TableContents(ProcessTree server, ServiceProcess host, String database) {
        this.server = server;
        this.host = host;
        this.database = database;
    }

    /** Returns the facts of all rows. If a table is locked, these are the rows that were last read. */
    List<Fact> facts(StoredPayloads payloads) {
        tryRefresh();
        List<Fact> facts = new ArrayList<>();
        contents.forEach((table, read) -> read.documents
                .forEach(row -> facts.addAll(payloads.ofRow(table.name, row, table.generated))));
        return facts;
    }

    /** See {@link OutcomeSource#checkpoint}. */
    Optional<BooleanSupplier> checkpoint() {
        try {
            refresh();
            Map<Table, Contents> saved = new LinkedHashMap<>(contents);
            String sequences = query(SEQUENCES).stream().map(row -> (String) row.get(0)).collect(Collectors.joining());
            return Optional.of(() -> restore(saved, sequences));
        } catch (UnreadableTablesException locked) {
            return Optional.empty();
        }
    }

    /** See {@link OutcomeSource#advanceSequences}. */
    void advanceSequences() {
        try {
            query(ADVANCE_SEQUENCES);
        } catch (UnreadableTablesException locked) {
            // Only a change of the schema locks a sequence, and then no request can use it either.
        }
    }

    private boolean restore(Map<Table, Contents> saved, String sequences) {
        if (!tryRefresh() || !saved.keySet().equals(contents.keySet())) {
            return false;
        }
        // A replica checks no foreign keys, and fires no triggers.
        StringBuilder sql = new StringBuilder("BEGIN READ WRITE; SET LOCAL session_replication_role = replica;");
        saved.forEach((table, old) -> {
            if (!old.rows.equals(contents.get(table).rows)) {
                sql.append(replacement(table, old.rows));
            }
        });
        try {
            query(sql + sequences + " COMMIT");
            return true;
        } catch (UnreadableTablesException locked) {
            return false;
        }
    }

    private static String replacement(Table table, List<String> rows) {
        String literals =
                rows.stream().map(row -> "'" + row.replace("'", "''") + "'").collect(Collectors.joining(", "));
        return REPLACEMENT.formatted(table.quoted, table.columns, literals);
    }

    private boolean tryRefresh() {
        try {
            refresh();
            return true;
        } catch (UnreadableTablesException locked) {
            return false;
        }
    }

    /** Reads the tables that have changed. */
    private void refresh() throws UnreadableTablesException {
        if (commitsRead == server.commits()) {
            return;
        }
        List<Table> tables = query(TABLES).stream().map(row -> new Table((String) row.get(0), (String) row.get(1),
                (String) row.get(2), Set.of(((String) row.get(3)).split(",")))).toList();
        contents.keySet().retainAll(tables);
        List<List<Object>> versions = tables.isEmpty() ? List.of() : query(tables.stream()
                .map(table -> "SELECT count(*) || ' ' || coalesce(sum(xmin::text::bigint), 0) FROM " + table.quoted
                        + ";")
                .collect(Collectors.joining()));
        for (int i = 0; i < tables.size(); i++) {
            Table table = tables.get(i);
            String version = (String) versions.get(i).get(0);
            if (!contents.containsKey(table) || !contents.get(table).version.equals(version)) {
                contents.put(table, read(table, version));
            }
        }
        commitsRead = server.commits();
    }

    private Contents read(Table table, String version) throws UnreadableTablesException {
        List<List<Object>> rows = query("SELECT (t.*)::text, to_json(t.*)::text FROM " + table.quoted + " t");
        return new Contents(version, rows.stream().map(row -> (String) row.get(0)).toList(), rows.stream()
                .map(row -> TextDocuments.of((String) row.get(1)))
                .<Map<?, ?>>map(document -> document instanceof Map<?, ?> map ? map : Map.of("row", document))
                .toList());
    }

    private List<List<Object>> query(String sql) throws UnreadableTablesException {
        long nowMicros = LockstepService.nowMicros(host);
        Optional<AdminSession.QueryResult> result = RealWorld.call(() -> {
            if (session.filter(AdminSession::isUsable).isEmpty()) {
                session = server.connect(ProcessTree.LOCAL_CLIENT, nowMicros)
                        .map(backend -> new AdminSession(backend, database, false));
            }
            return session.isEmpty() ? Optional.empty() : Optional.of(session.get().query(sql, nowMicros));
        });
        if (result.isEmpty() || result.get().error().isPresent()) {
            session.ifPresent(failed -> RealWorld.run(() -> failed.close(nowMicros)));
            session = Optional.empty();
            throw new UnreadableTablesException();
        }
        return result.get().rows();
    }
}

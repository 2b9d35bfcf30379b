package dev.heddle.postgres;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.lockstep.LockstepService;
import dev.heddle.lockstep.ProcessTree;
import dev.heddle.lockstep.RealWorld;
import dev.heddle.lockstep.RunawayException;
import dev.heddle.postgres.AdminSession.QueryResult;
import dev.heddle.postgres.WireMessage.ServerError;
import dev.heddle.system.property.NodeDownException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The queries run by properties and explanations.
 *
 * <p>Even a {@code SELECT} changes a server: it prunes pages, which determines where later rows are stored. So these
 * queries run in a {@linkplain ProcessTree#connectToSnapshot snapshot}. Properties run after each step, so a result is
 * cached for as long as it cannot change.
 */
public final class CommittedRows {
    /** The SQLSTATEs for a missing table, column, function or other object, which a migration may still create. */
    private static final Pattern MISSING = Pattern.compile("42P01|42703|3F000|3D000|42883|42704|55000");
    /** The SQLSTATEs for a locked table, and for a server that is not accepting sessions. */
    private static final Pattern BUSY = Pattern.compile("55P03|53300|57P03");
    private static final Pattern FULL = Pattern.compile("53300");
    /** The SQLSTATEs reported when a snapshot fails to write a page, because its files are read-only. */
    private static final Pattern CANNOT_EVICT = Pattern.compile("XX000|53000|58030");
    /** Matches SQL that reads the clock or a sequence without calling a function. */
    private static final Pattern VOLATILE_READS =
            Pattern.compile("(?i)current_(date|time)|localtime|last_value|'(now|today|tomorrow|yesterday)'");
    private static final Pattern FUNCTION = Pattern.compile("(\\w+)\"?\\(");
    /** Selects the functions that may read more than committed rows. Most stable built-in ones only read settings. */
    private static final String VOLATILE_FUNCTIONS =
            "SELECT FROM pg_proc WHERE proname = ANY ('{%s}') AND provolatile <> 'i'"
                    + " AND (provolatile = 'v' OR pronamespace <> 'pg_catalog'::regnamespace"
                    + " OR proname ~ '^(now|age|pg_.*|txid_.*|.*_timestamp)$')";

    /** Selects a session's statement, and the heads of its wait chains or, in a deadlock, its direct blockers. */
    private static final String LOCK_WAIT = """
            WITH RECURSIVE ahead (pid) AS (SELECT %1$s UNION SELECT unnest(pg_blocking_pids(pid)) FROM ahead)
            SELECT query, coalesce((SELECT array_agg(pid) FROM ahead WHERE pg_blocking_pids(pid) = '{}'), blockers)
            FROM pg_stat_get_activity(%1$s), pg_blocking_pids(%1$s) blockers WHERE blockers <> '{}'
            """;

    private final ProcessTree server;
    private final ServiceProcess host;
    /** The results by database and SQL. The keys are strings, which cache their hashes. */
    private final Map<String, Map<String, CachedResult>> results = new HashMap<>();
    /** True for the queries whose results depend only on committed rows. */
    private final Map<DatabaseQuery, Boolean> stored = new HashMap<>();
    private AdminSession session;

    private record DatabaseQuery(String database, String sql) {}

    private record CachedResult(QueryResult result, BooleanSupplier isCurrent) {}

    /**
     * A statement that is waiting for a lock.
     *
     * @param holders the process ids of the sessions that it waits for, perhaps behind other waiting sessions
     */
    record LockWait(String sql, List<?> holders) {}

    CommittedRows(ProcessTree server, ServiceProcess host) {
        this.server = server;
        this.host = host;
    }

    /** Returns the {@link #rows} of a query that is known to read nothing but tables. */
    public List<List<Object>> storedRows(String database, String sql) {
        stored.put(new DatabaseQuery(database, sql), true);
        return rows(database, sql);
    }

    /**
     * Returns a query's result rows.
     *
     * @throws NodeDownException if the query cannot run now, but may run later
     * @throws HookError if the query is invalid
     */
    public List<List<Object>> rows(String database, String sql) {
        Map<String, CachedResult> ofDatabase = results.computeIfAbsent(database, first -> new HashMap<>());
        CachedResult cached = ofDatabase.get(sql);
        if (cached == null || !cached.isCurrent.getAsBoolean()) {
            DatabaseQuery query = new DatabaseQuery(database, sql);
            QueryResult result = evaluate(query);
            cached = new CachedResult(result, validity(query, result));
            ofDatabase.put(sql, cached);
        }
        if (cached.result.error().isPresent()) {
            throw new NodeDownException(List.of(),
                    Clause.of("the query '%s' failed: %s", sql, cached.result.error().get()));
        }
        return cached.result.rows();
    }

    /** Returns the condition under which a new result cannot have changed. */
    private BooleanSupplier validity(DatabaseQuery query, QueryResult result) {
        long turns = server.turns();
        if (fails(result, BUSY)) {
            return () -> server.turns() == turns;
        }
        if (stored.getOrDefault(query, true)) {
            long commits = server.commits();
            return () -> server.commits() == commits;
        }
        long micros = LockstepService.nowMicros(host);
        return () -> server.turns() == turns && LockstepService.nowMicros(host) == micros;
    }

    private QueryResult evaluate(DatabaseQuery query) {
        QueryResult result = run(query.database, query.sql);
        if (result.error().isEmpty()) {
            stored.computeIfAbsent(query, this::readsOnlyTables);
        } else if (!fails(result, MISSING) && !fails(result, BUSY)) {
            throw HookError.wrong("the query '" + query.sql + "' in a property", "failed: " + result.error().get()
                    + (fails(result, CANNOT_EVICT) ? "; set shared_buffers to four times the size of the data" : ""));
        }
        if (!fails(result, BUSY)) {
            host.port().remark(new Remark(result.error().isEmpty() ? Remark.Topic.SEEN : Remark.Topic.SOUGHT,
                    "the query '" + query.sql + "', which refers to an object that never existed"));
        }
        return result;
    }

    private static boolean fails(QueryResult result, Pattern states) {
        return result.error().map(ServerError::sqlState).filter(states.asMatchPredicate()).isPresent();
    }

    /** Inspects the query plan, because a view may hide a call to {@code now()}. */
    private boolean readsOnlyTables(DatabaseQuery query) {
        QueryResult plan = run(query.database, "EXPLAIN (VERBOSE, COSTS OFF) " + query.sql);
        String text = query.sql + plan.rows();
        String functions = FUNCTION.matcher(text).results().map(call -> call.group(1)).collect(Collectors.joining(","));
        return plan.error().isEmpty() && !VOLATILE_READS.matcher(text).find()
                && (functions.isEmpty()
                        || run(query.database, VOLATILE_FUNCTIONS.formatted(functions)).rows().isEmpty());
    }

    /** Returns a session's lock wait, if it is waiting for a lock. */
    Optional<LockWait> lockWait(String database, int pid) {
        return run(database, LOCK_WAIT.formatted(pid)).rows().stream()
                .map(row -> new LockWait((String) row.get(0), (List<?>) row.get(1))).findFirst();
    }

    private QueryResult run(String database, String sql) {
        QueryResult result = run(database, sql, false);
        return fails(result, FULL) ? run(database, sql, true) : result;
    }

    private QueryResult run(String database, String sql, boolean asReplica) {
        return RealWorld.call(() -> {
            if (session == null || !session.isUsable() || !session.database.equals(database)) {
                session = new AdminSession(server.connectToSnapshot(), database, asReplica);
            }
            try {
                return session.query(sql, LockstepService.nowMicros(host));
            } catch (RunawayException e) {
                throw HookError.wrong("the query '" + sql + "' in a property", "did not finish: " + e.getMessage());
            }
        });
    }
}

package dev.heddle.postgres;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jdbc.SqlText;
import dev.heddle.jdbc.StaleReads;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.postgres.WireMessage.MessageStream;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The reader of a server's replies to one client. It matches them with their statements, and records notes. */
final class SqlNotes {
    private static final int MAX_ROWS = 3;
    private static final int MAX_ROW_LENGTH = 60;
    /** Matches the statements that drivers and pools send automatically. */
    private static final Pattern ROUTINE = Pattern.compile("(?i)\\s*((begin|start|set|show)\\b[^;]*)?[;\\s]*");
    /** Matches a statement that sets an isolation level. The first group is present if that outlasts a transaction. */
    private static final Pattern ISOLATION =
            Pattern.compile("(?i)^\\s*(?:begin|start|set)( session characteristics)?[\\w ,]*"
                    + " isolation level (serializable|\\w+ \\w+)");
    private static final Pattern QUERY = Pattern.compile("select|insert|update|delete|merge");
    private static final Pattern NO_ROW = Pattern.compile("(INSERT|UPDATE|DELETE|MERGE).* 0");
    /** Matches the start of a statement that changes the first table that it names. */
    private static final Pattern PLAIN_WRITE =
            Pattern.compile("(?i)\\s*(insert|update|delete\\s+from|merge)\\s++(?!only\\b)");
    private static final Pattern SOME_ROWS = Pattern.compile("(INSERT|UPDATE|DELETE|MERGE).* [1-9]\\d*");

    /** The name of the connection in explanations. */
    final String client;

    private final SqlRequests requests;
    private final ServiceProcess host;
    private final StepNotes notes;
    private final StaleReads.Reader reader;
    /** The summaries of the statements that have succeeded. */
    private final Set<String> succeeded = new HashSet<>();
    private final MessageStream stream = new MessageStream();
    /** The first rows of the current statement, and the total row count. */
    private final List<String> rows = new ArrayList<>();
    private int rowCount;
    /** The number of batches that the server has finished, and the last one that paused before its commit. */
    private int batch;
    private int committingBatch = -1;
    private SqlStatement waiting;
    private SqlStatement last;
    /** The notes that become invalid if the batch goes on to fail, at commit or in a later part of the same query. */
    private final List<Runnable> unconfirmed = new ArrayList<>();
    private boolean inTransaction;
    /** The isolation levels that the client has set for its session and for its transaction, or empty strings. */
    private String sessionLevel = "";
    private String level = "";
    private String reply;
    /** The subject of the last write. The commit's note has the same subject, so that later reads link to that note. */
    private String written = "";
    /** The tables that the open transaction is known to have changed, for its commit's note. */
    private final Set<String> changedTables = new LinkedHashSet<>();

    SqlNotes(SqlRequests requests, ServiceProcess host, String client, StaleReads staleReads) {
        this.requests = requests;
        this.host = host;
        notes = host.port().log().notes();
        this.client = client;
        reader = staleReads.open(client, notes);
    }

    /** Reads the server's output. Returns its name in schedules, or null if it completes no statement. */
    String replied(byte[] output) {
        reply = null;
        // The reply that declines encryption is a single byte without a length.
        stream.add(batch == 0 && output.length == 1 ? new byte[0] : output);
        for (WireMessage message = stream.next(true); message != null; message = stream.next(true)) {
            read(message);
        }
        return reply;
    }

    private void read(WireMessage message) {
        Optional<SqlStatement> running = first(requests.open);
        switch (message.type()) {
            case 'K' -> host.port().remark(new Remark(Remark.Topic.LOGGED_IN, host.owner().name()));
            case '1' -> requests.unparsed.poll();
            case 't' -> first(requests.undescribed)
                    .ifPresent(described -> described.parsed().parameterTypes = message.list(message.body()::getInt));
            case 'T' -> first(requests.undescribed).map(described -> requests.undescribed.remove()).or(() -> running)
                    .ifPresent(described -> described.parsed().columnTypes = message.columnTypes());
            case 'n' -> requests.undescribed.poll();
            case 'D' -> running.ifPresent(statement -> addRow(statement, message));
            case 'C', 'I', 's' -> running.ifPresent(statement -> completed(statement, message.string()));
            case 'E' -> failed(running.or(() -> first(requests.unparsed))
                    .or(() -> Optional.ofNullable(last).filter(statement -> statement.batch() == batch)),
                    message.error());
            case 'Z' -> {
                inTransaction = message.body().get() == 'T';
                requests.finish(batch++);
                confirm();
                if (!inTransaction && notes.areWanted()) {
                    reader.committed();
                    level = sessionLevel;
                    changedTables.clear();
                    notes.add(Note.Kind.END_OF_TRANSACTION, Clause.NONE, client, Note.Site.NONE);
                }
            }
            default -> {}
        }
    }

    private Optional<SqlStatement> first(Deque<SqlStatement> queue) {
        return Optional.ofNullable(queue.peek()).filter(statement -> statement.batch() == batch);
    }

    private void addRow(SqlStatement statement, WireMessage row) {
        if (!notes.areWanted()) {
            return;
        }
        rowCount++;
        if (rowCount <= MAX_ROWS) {
            rows.add("(" + Excerpt.of(String.join(", ", statement.columns(row)), MAX_ROW_LENGTH) + ")");
        }
    }

    private void completed(SqlStatement statement, String tag) {
        String summary = statement.parsed().summary;
        reply = TaskKind.SQL_RESULT.label(summary);
        last = statement;
        if (succeeded.add(summary)) {
            remark(Remark.Topic.SEEN, statement);
        }
        // A simple-protocol query may consist of several statements, so it stays open until its batch ends.
        boolean simple = statement.bind() == null;
        if (simple) {
            unconfirmed.clear();
        } else {
            requests.open.remove();
        }
        if (notes.areWanted()) {
            ISOLATION.matcher(statement.parsed().sql).results().forEach(set -> {
                level = set.group(2).toUpperCase(Locale.ROOT).replace("READ COMMITTED", "");
                boolean isForSession = set.group(1) != null;
                if (isForSession) {
                    sessionLevel = level;
                }
            });
        }
        if (notes.areWanted() && !ROUTINE.matcher(statement.parsed().sql).matches()) {
            takeSnapshot(statement);
            boolean commits = committingBatch == batch;
            boolean reads = tag.startsWith("SELECT") && !commits && !table(statement).isEmpty();
            Clause clause = Clause.of(Clause.Type.SQL_STATEMENT, commits ? "commits %s%s" : "runs %s%s",
                    forClient(statement), outcome(summary, tag));
            if (SOME_ROWS.matcher(tag).matches() && PLAIN_WRITE.matcher(statement.parsed().sql).lookingAt()) {
                SqlText.table(statement.parsed().sql).ifPresent(changedTables::add);
            } else if (tag.equals("COMMIT") || tag.equals("ROLLBACK")) {
                changedTables.clear();
            }
            unconfirmed.add(() -> note(reads ? Note.Kind.READ : Note.Kind.ACTION, clause, statement));
            unconfirmed.add(() -> reader.ran(
                    statement.parsed().sql, !NO_ROW.matcher(tag).matches(), forClient(statement), statement.site()));
            if (tag.equals("ROLLBACK") || tag.equals("PREPARE TRANSACTION")) {
                unconfirmed.add(reader::forgetTransaction);
            } else if (tag.equals("COMMIT")) {
                reader.dropSnapshot();
            }
            if (!simple && !commits) {
                confirm();
            }
        }
        forgetRows();
    }

    /** Takes the snapshot at a transaction's first query, before any wait for a lock. */
    private void takeSnapshot(SqlStatement statement) {
        if (level.matches("REPEATABLE READ|SERIALIZABLE") && QUERY.matcher(statement.parsed().summary).lookingAt()) {
            reader.takeSnapshot();
        }
    }

    private void confirm() {
        unconfirmed.forEach(Runnable::run);
        unconfirmed.clear();
    }

    private Clause outcome(String summary, String tag) {
        if (rowCount > 0 || tag.equals("SELECT 0")) {
            return Clause.of("%s, which returns %s%s", level.isEmpty() ? "" : Clause.of(" under %s", level),
                    rowCount == 0 ? Clause.of("no row") : String.join(", ", rows),
                    rowCount > MAX_ROWS ? Clause.of(" and " + Quantity.of(rowCount - MAX_ROWS, "more row")) : "");
        } else if (summary.equals("commit") && tag.equals("ROLLBACK")) {
            return Clause.of(", which rolls back the failed transaction");
        } else if (tag.equals("COMMIT") && !changedTables.isEmpty()) {
            return Clause.of(", which saves its changes to %s", Excerpt.ofValue(String.join(", ", changedTables)));
        }
        return NO_ROW.matcher(tag).matches() ? Clause.of(", which affects no rows") : Clause.NONE;
    }

    private void failed(Optional<SqlStatement> failing, WireMessage.ServerError error) {
        unconfirmed.clear();
        reader.forgetTransaction();
        failing.ifPresentOrElse(statement -> {
            reply = TaskKind.SQL_RESULT.label(statement.parsed().summary);
            remark(Remark.Topic.SOUGHT, statement);
            if (notes.areWanted()) {
                note(Note.Kind.SETBACK, Clause.of(Clause.Type.EXCEPTION, "rejects %s: %s", forClient(statement), error),
                        statement);
            }
        }, () -> notes.add(Note.Kind.SETBACK, Clause.of("reports to %s: %s", client, error), ""));
        forgetRows();
    }

    /** Records a statement's outcome, so that a passing search can list the statements that never succeeded. */
    private void remark(Remark.Topic topic, SqlStatement statement) {
        host.port().remark(new Remark(topic, "'" + statement.parsed().summary + "', which PostgreSQL always rejected"));
    }

    private void forgetRows() {
        rows.clear();
        rowCount = 0;
    }

    /** Called when the statements of a batch have run, and only their autocommit remains. */
    void committing() {
        if (notes.areWanted() && committingBatch != batch) {
            requests.open.stream().filter(statement -> statement.batch() == batch)
                    .forEach(statement -> note(
                            Note.Kind.ACTION, Clause.of(Clause.Type.AUTOCOMMIT, "runs %s", forClient(statement)),
                            statement));
        }
        committingBatch = batch;
    }

    /**
     * Called after each turn in which the session waits for a lock.
     *
     * @param sql the beginning of the waiting statement
     * @param holders the names of the sessions that it waits for
     */
    void waits(String sql, List<String> holders) {
        SqlStatement statement = requests.open.stream().filter(one -> one.parsed().sql.startsWith(sql)).findFirst()
                .orElse(requests.open.element());
        if (statement != waiting) {
            waiting = statement;
            takeSnapshot(statement);
            note(Note.Kind.SETBACK,
                    Clause.of(Clause.Type.LOCK_WAIT, "blocks %s on a lock held by %s", forClient(statement),
                            Clause.of(Clause.Type.LOCK_HOLDER, "%s", Clause.join(" and ", holders))),
                    statement);
        }
    }

    /** Called when the session has ended. */
    void ended() {
        if (inTransaction && requests.open.isEmpty()) {
            notes.add(Note.Kind.ACTION, Clause.of("ends %s, which rolls back its transaction", client), "");
        }
    }

    private Clause forClient(SqlStatement statement) {
        return Clause.of("%s%s", statement.quoted(), Clause.of(Clause.Type.CONNECTION, " for %s", client));
    }

    private static String table(SqlStatement statement) {
        return SqlText.table(statement.parsed().sql).map(name -> Note.TABLE + name).orElse("");
    }

    private void note(Note.Kind kind, Clause clause, SqlStatement statement) {
        String table = statement.parsed().summary.equals("commit") ? written : table(statement);
        if (kind == Note.Kind.ACTION) {
            written = table;
        }
        notes.add(kind, clause, table, statement.site());
    }
}

package dev.heddle.postgres;

import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jdbc.SqlPurposes;
import dev.heddle.jvm.net.Wiretap;
import dev.heddle.postgres.SqlStatement.ParsedSql;
import dev.heddle.postgres.WireMessage.MessageStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The observer of a client's end of a connection. It decodes the statements as they are sent, while the calling source
 * line is still known.
 */
final class SqlRequests implements Wiretap {
    private static final int PROTOCOL_MAJOR = 3;
    private static final String LOGIN = "login";
    private static final Pattern COMMIT_PREPARED = Pattern.compile("(?i)commit\\s+prepared");

    /** The statements that the server has not completed, oldest first. */
    final Deque<SqlStatement> open = new ArrayDeque<>();
    /** The statements whose descriptions the client has requested but not received. */
    final Deque<SqlStatement> undescribed = new ArrayDeque<>();
    /** The statements that the server has not parsed. */
    final Deque<SqlStatement> unparsed = new ArrayDeque<>();

    private final StepNotes notes;
    private final MessageStream stream = new MessageStream();
    private final Map<String, ParsedSql> prepared = new HashMap<>();
    private final Map<String, SqlStatement> portals = new HashMap<>();
    private Note.Site site = Note.Site.NONE;
    private String user = "";
    private String request;
    private int batch;

    private final SqlPurposes transaction = new SqlPurposes();
    private final List<Call> unanswered = new ArrayList<>();
    private final List<String> unreported = new ArrayList<>();

    SqlRequests(StepNotes notes) {
        this.notes = notes;
    }

    /** Returns the client's user name, or an empty string before the login. */
    String user() {
        return user;
    }

    /** Returns true during the second phase of a two-phase commit, which PostgreSQL does not report to any callback. */
    boolean commitsPrepared() {
        return open.stream().map(SqlStatement::parsed)
                .anyMatch(parsed -> parsed.summary.startsWith("commit") && COMMIT_PREPARED.matcher(parsed.sql).find());
    }

    @Override
    public String request() {
        return request;
    }

    @Override
    public List<SentCall> takeCalls() {
        CallPurpose purpose = CallPurpose.of(LOGIN);
        for (String sql : unreported) {
            purpose = transaction.purposeOf(sql);
        }
        return request == null ? List.of() : List.of(new SentCall(purpose, unanswered::add));
    }

    @Override
    public void reportReplies(byte[] bytes, Packet reply, CallLog calls) {
        if (reply.isServiceExchange() && open.isEmpty()) {
            unanswered.forEach(call -> call.answeredBy(reply));
            unanswered.clear();
        }
    }

    @Override
    public void received(byte[] bytes) {}

    @Override
    public void sent(byte[] bytes) {
        request = null;
        unreported.clear();
        site = notes.site();
        stream.add(bytes);
        for (WireMessage message = stream.next(batch > 0); message != null; message = stream.next(batch > 0)) {
            try {
                read(message);
            } catch (BufferUnderflowException malformed) {
                // The server reports this error to the client.
            }
        }
    }

    private void read(WireMessage message) {
        switch (message.type()) {
            case WireMessage.STARTUP -> startUp(message);
            case 'Q' -> execute(new SqlStatement(new ParsedSql(message.string()), null, batch++, site));
            case 'P' -> parse(message.string(), message);
            case 'B' -> portals.put(message.string(), named(message.string(), message.body()));
            case 'D' -> undescribed.add(message.body().get() == 'S' ? named(message.string(), null) : portal(message));
            case 'E' -> execute(portal(message));
            case 'C' -> (message.body().get() == 'S' ? prepared : portals).remove(message.string());
            case 'S', 'F' -> batch++;
            default -> {}
        }
    }

    /** Reads a login. The other untyped messages request encryption or cancel a statement. */
    private void startUp(WireMessage message) {
        if (message.body().getInt() >> Short.SIZE == PROTOCOL_MAJOR) {
            for (String key = message.string(); !key.isEmpty(); key = message.string()) {
                String value = message.string();
                if (key.equals("user")) {
                    user = value;
                }
            }
            request = LOGIN;
            batch++;
        }
    }

    private void parse(String name, WireMessage message) {
        ParsedSql parsed = new ParsedSql(message.string());
        parsed.parameterTypes = message.list(message.body()::getInt);
        prepared.put(name, parsed);
        unparsed.add(named(name, null));
    }

    private SqlStatement named(String name, ByteBuffer bind) {
        ParsedSql parsed = prepared.computeIfAbsent(name, bySql -> new ParsedSql("EXECUTE " + name));
        return new SqlStatement(parsed, bind, batch, notes.queuedRequests().peek(parsed.sql, site));
    }

    private SqlStatement portal(WireMessage message) {
        String name = message.string();
        SqlStatement bound = portals.get(name);
        return new SqlStatement(bound == null ? new ParsedSql("FETCH " + name) : bound.parsed(),
                bound == null ? null : bound.bind(), batch, site);
    }

    private void execute(SqlStatement statement) {
        open.add(new SqlStatement(statement.parsed(), statement.bind(), statement.batch(),
                notes.queuedRequests().sent(statement.parsed().sql, notes.siteOfLiteral(statement.parsed().sql))));
        request = TaskKind.SQL.label(statement.parsed().summary);
        unreported.add(statement.parsed().sql);
    }

    /** Discards the requests of a batch that the server has finished. The server skips them after an error. */
    void finish(int finished) {
        Stream.of(open, undescribed, unparsed).forEach(queue -> queue.removeIf(one -> one.batch() <= finished));
    }
}

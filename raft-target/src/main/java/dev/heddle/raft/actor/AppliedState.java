package dev.heddle.raft.actor;

import dev.heddle.raft.Rules;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.LogCommand;
import dev.heddle.raft.log.OpenSession;
import dev.heddle.raft.machine.SnapshotText;
import dev.heddle.raft.machine.StateMachine;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated state that every server builds from the log: the state machine and, for each client session, the
 * last command with its result, so that a command that is committed twice is applied once (thesis §6.3). Snapshots
 * contain both.
 *
 * <p>If the number of sessions is limited, opening a new session evicts the least recently used one. All servers
 * evict the same session at the same index because use is measured in log entries, not in time.
 */
public final class AppliedState {

    /**
     * The result of applying a command.
     *
     * @param text the result for the client, or null if there is none
     * @param sessionExpired true if the command was rejected because its session is unknown or has expired
     */
    public record Result(String text, boolean sessionExpired) {
        static final Result NONE = new Result(null, false);
        public static final Result EXPIRED = new Result(null, true);
    }

    /** @param lastUse the index of the last log entry that belongs to the session */
    private record Session(long lastSequence, String lastResult, long lastUse) {}

    /** Marks a snapshot whose sessions include the index of their last use. */
    private static final String WITH_USES = " with uses";

    private final StateMachine machine;
    private final Rules rules;
    private final int maxSessions;
    private final SortedMap<String, Session> sessions = new TreeMap<>();

    /** @param maxSessions the maximum number of sessions, 0 for no limit */
    public AppliedState(StateMachine machine, Rules rules, int maxSessions) {
        this.machine = machine;
        this.rules = rules;
        this.maxSessions = maxSessions;
    }

    private boolean limited() {
        return maxSessions > 0;
    }

    /**
     * Applies the command committed at an index. The result has no text if the command neither belongs to a session
     * nor opens one, or if its client has already sent a later command.
     */
    public Result apply(long index, LogCommand command) {
        if (command instanceof OpenSession) {
            String name = Long.toString(index);
            remember(name, new Session(0, "", index));
            return new Result(name, false);
        }
        if (!(command instanceof ClientCommand client)) {
            return Result.NONE;
        }
        if (!client.hasSession()) {
            machine.apply(index, client.text());
            return Result.NONE;
        }
        Session known = sessions.get(client.session());
        if (known == null && !rules.beginsSession(limited())) {
            return Result.EXPIRED;
        }
        return apply(index, client, known == null ? new Session(0, "", index) : known);
    }

    private Result apply(long index, ClientCommand client, Session session) {
        if (rules.isDuplicate(session.lastSequence, client.sequence())) {
            remember(client.session(), new Session(session.lastSequence, session.lastResult, index));
            return client.sequence() == session.lastSequence ? new Result(session.lastResult, false) : Result.NONE;
        }
        String result = machine.apply(index, client.text());
        remember(client.session(), new Session(Math.max(session.lastSequence, client.sequence()), result, index));
        return new Result(result, false);
    }

    private void remember(String name, Session session) {
        sessions.put(name, session);
        if (limited() && sessions.size() > maxSessions) {
            sessions.entrySet().stream()
                    .min(Comparator.comparingLong((Map.Entry<String, Session> entry) -> entry.getValue().lastUse))
                    .ifPresent(oldest -> sessions.remove(oldest.getKey()));
        }
    }

    public String query(String query) {
        return machine.query(query);
    }

    StateMachine machine() {
        return machine;
    }

    /**
     * Serializes the number of sessions, the sessions and the state machine, in that order. A session is written as its
     * name, last sequence number, last result and, if sessions are limited, the index of its last use.
     */
    public String snapshot() {
        StringBuilder text = new StringBuilder();
        SnapshotText.add(text, sessions.size() + (limited() ? WITH_USES : ""));
        sessions.forEach((name, session) -> {
            SnapshotText.add(text, name);
            SnapshotText.add(text, Long.toString(session.lastSequence));
            SnapshotText.add(text, session.lastResult);
            if (limited()) {
                SnapshotText.add(text, Long.toString(session.lastUse));
            }
        });
        SnapshotText.add(text, machine.snapshot());
        return text.toString();
    }

    public void restore(String data) {
        List<String> items = SnapshotText.split(data);
        boolean uses = items.get(0).endsWith(WITH_USES);
        int count = Integer.parseInt(uses ? items.get(0).replace(WITH_USES, "") : items.get(0));
        int each = uses ? 4 : 3;
        sessions.clear();
        for (int i = 1; i <= each * count; i += each) {
            sessions.put(items.get(i), new Session(Long.parseLong(items.get(i + 1)), items.get(i + 2),
                    uses ? Long.parseLong(items.get(i + 3)) : 0));
        }
        machine.restore(items.get(each * count + 1));
    }
}

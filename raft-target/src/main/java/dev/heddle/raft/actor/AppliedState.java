package dev.heddle.raft.actor;

import dev.heddle.raft.Rules;
import dev.heddle.raft.log.ClientCommand;
import dev.heddle.raft.log.LogCommand;
import dev.heddle.raft.machine.SnapshotText;
import dev.heddle.raft.machine.StateMachine;
import java.util.Iterator;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated state that every server builds from the log: the state machine and, for each client session, the
 * last command with its result, so that a command that is committed twice is applied once (thesis §6.3). Snapshots
 * contain both.
 */
public final class AppliedState {

    private record Session(long lastSequence, String lastResult) {}

    private final StateMachine machine;
    private final Rules rules;
    private final SortedMap<String, Session> sessions = new TreeMap<>();

    public AppliedState(StateMachine machine, Rules rules) {
        this.machine = machine;
        this.rules = rules;
    }

    /**
     * Applies the command committed at an index. Returns its result, or null if the command belongs to no session
     * or if its client has already sent a later command.
     */
    public String apply(long index, LogCommand command) {
        if (!(command instanceof ClientCommand client)) {
            return null;
        }
        if (!client.hasSession()) {
            machine.apply(index, client.text());
            return null;
        }
        Session session = sessions.getOrDefault(client.session(), new Session(0, ""));
        if (rules.isDuplicate(session.lastSequence, client.sequence())) {
            return client.sequence() == session.lastSequence ? session.lastResult : null;
        }
        String result = machine.apply(index, client.text());
        sessions.put(client.session(), new Session(Math.max(session.lastSequence, client.sequence()), result));
        return result;
    }

    public String query(String query) {
        return machine.query(query);
    }

    StateMachine machine() {
        return machine;
    }

    /**
     * Serializes the number of sessions, the sessions and the state machine, in that order. A session is written as its
     * name, last sequence number and last result.
     */
    public String snapshot() {
        StringBuilder text = new StringBuilder();
        SnapshotText.add(text, Integer.toString(sessions.size()));
        sessions.forEach((name, session) -> {
            SnapshotText.add(text, name);
            SnapshotText.add(text, Long.toString(session.lastSequence));
            SnapshotText.add(text, session.lastResult);
        });
        SnapshotText.add(text, machine.snapshot());
        return text.toString();
    }

    public void restore(String data) {
        Iterator<String> items = SnapshotText.split(data).iterator();
        sessions.clear();
        for (int left = Integer.parseInt(items.next()); left > 0; left--) {
            sessions.put(items.next(), new Session(Long.parseLong(items.next()), items.next()));
        }
        machine.restore(items.next());
    }
}

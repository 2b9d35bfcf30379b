package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.OperatorAction;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The progress that the clients and the operator have made in one round. */
final class ClientProgress {
    private final World world;
    /** The commands and sessions that have no reply yet, by operation. */
    private final Map<Integer, Open> open = new HashMap<>();
    private final Set<String> completedActions = new HashSet<>();
    private int eventsRead;
    private int openSessions;
    private long servedNanos;

    private record Open(ClientEvent.Invoked command, long sentNanos) {}

    ClientProgress(World world) {
        this.world = world;
        eventsRead = world.clients().size();
    }

    /** Reads the events of the last step. */
    void update() {
        for (List<ClientEvent> events = world.clients(); eventsRead < events.size(); eventsRead++) {
            ClientEvent event = events.get(eventsRead);
            if (event instanceof ClientEvent.Replied reply) {
                replied(reply);
            } else if (!event.begins(ClientEvent.Role.CALL)) {
                open.put(event.operation(), new Open((ClientEvent.Invoked) event, world.nowNanos()));
                openSessions += event.begins(ClientEvent.Role.SESSION) ? 1 : 0;
            }
        }
    }

    private void replied(ClientEvent.Replied reply) {
        Open ended = open.remove(reply.operation());
        if (ended == null) {
            return;
        }
        boolean isSession = ended.command.begins(ClientEvent.Role.SESSION);
        openSessions -= isSession ? 1 : 0;
        if (reply.error() || reply.reply().rejection()) {
            return;
        }
        if (ended.command.client().equals(OperatorAction.CLIENT)) {
            completedActions.add(ended.command.text());
        } else {
            // A session retries, so it may have been served only just now.
            servedNanos = Math.max(servedNanos, isSession ? world.nowNanos() : ended.sentNanos);
        }
    }

    /** Returns true if a request that was sent after the given time has succeeded. */
    boolean wasServedAfter(long nanos) {
        return servedNanos > nanos;
    }

    int openSessions() {
        return openSessions;
    }

    /** Returns true if the operator's command with this text has succeeded since the last call for it. */
    boolean takeCompleted(String action) {
        return completedActions.remove(action);
    }
}

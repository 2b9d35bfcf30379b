package dev.heddle.harness.world;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.error.UnknownCommandException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The client commands and replies in one execution. Each reply is matched with its command. */
final class ClientHistory {
    /** The operations whose command a handler has accepted. */
    final BitSet handled = new BitSet();
    final BitSet waited = new BitSet();
    /** The operations whose reply had the status that the client expected. */
    final BitSet asExpected = new BitSet();
    final List<WireExchange> exchanges = new ArrayList<>();

    private final List<ClientEvent> events = new ArrayList<>();
    private final List<ClientEvent> eventsToRead = Collections.unmodifiableList(events);
    private final Map<List<String>, Integer> named = new HashMap<>();
    private final History history;
    private final FaultMarks marks;
    private final List<Origin> origins = new ArrayList<>();
    private final BitSet sessions = new BitSet();
    private final BitSet arrived = new BitSet();
    private final BitSet answered = new BitSet();
    private final BitSet turnedAway = new BitSet();
    private int operations;
    private long stepsBeforeFirst;

    /** The node at which an operation began, with its incarnation at that time. */
    record Origin(Node node, int incarnation, FaultMarks.MarkTime time, String text) {}

    ClientHistory(History history, FaultMarks marks) {
        this.marks = marks;
        this.history = history;
    }

    void clear() {
        events.clear();
        named.clear();
        handled.clear();
        waited.clear();
        asExpected.clear();
        origins.clear();
        arrived.clear();
        answered.clear();
        turnedAway.clear();
        exchanges.clear();
        operations = 0;
        stepsBeforeFirst = 0;
    }

    /** Counts a step that is about to run. */
    void countStep() {
        if (events.isEmpty()) {
            stepsBeforeFirst++;
        }
    }

    long stepsBeforeFirst() {
        return stepsBeforeFirst;
    }

    List<ClientEvent> events() {
        return eventsToRead;
    }

    /** Records a command and returns its message. */
    Message invoked(Endpoint client, Node node, String text, TargetSystem system) {
        int operation = assignOperation(client, system.operation(text));
        if (operation == origins.size()) {
            beginsAt(node, text);
        }
        assert origins.size() == operations : "an operation has no origin";
        ClientEvent.Role role = system.startsSessions(node) ? ClientEvent.Role.SESSION : ClientEvent.Role.COMMAND;
        sessions.set(operation, role == ClientEvent.Role.SESSION);
        events.add(new ClientEvent.Invoked(operation, client.name(), node.index(), text, role));
        Message message = message(client, node, text, operation, system);
        message.setOperation(operation);
        message.onArrival(() -> arrived.set(operation));
        return message;
    }

    private void beginsAt(Node node, String text) {
        origins.add(new Origin(node, node.incarnation(), marks.now(), text));
    }

    void turnedAway(int operation) {
        turnedAway.set(operation);
    }

    boolean wasTurnedAway(int operation) {
        return turnedAway.get(operation);
    }

    Origin origin(int operation) {
        return origins.get(operation);
    }

    /** Returns the origins of the earlier operations that have arrived and have no reply yet, oldest first. */
    Stream<Origin> openBefore(int operation) {
        return IntStream.range(0, operation).filter(this::isOpen).mapToObj(origins::get);
    }

    private boolean isOpen(int operation) {
        boolean wasAdmitted = arrived.get(operation) && !turnedAway.get(operation);
        boolean wasTaken = wasAdmitted || handled.get(operation);
        return wasTaken && !answered.get(operation);
    }

    /** Returns the origin of the last earlier command with the same receiver and text that got a reply. */
    Optional<Origin> lastAnsweredLike(int operation) {
        Origin own = origins.get(operation);
        if (own.node().isClient()) {
            // Equal calls of a session may go to different servers.
            return Optional.empty();
        }
        return IntStream.range(0, operation).filter(answered::get).mapToObj(origins::get)
                .filter(earlier -> earlier.node() == own.node() && earlier.text().equals(own.text()))
                .reduce((earlier, later) -> later);
    }

    /** Records a call made by a session and returns its operation number. */
    int called(String session, Node machine, String text) {
        events.add(new ClientEvent.Invoked(operations, session, machine.index(), text, ClientEvent.Role.CALL));
        beginsAt(machine, text);
        // A call is not followed to its server, so it may have arrived.
        arrived.set(operations);
        return operations++;
    }

    void returned(ClientEvent.Replied result) {
        events.add(result);
        answered.set(result.operation());
    }

    private static Message message(Endpoint client, Node node, String text, int operation, TargetSystem system) {
        try {
            return system.command(client, node, text, operation);
        } catch (IllegalArgumentException refusal) {
            throw new UnknownCommandException(text, refusal);
        }
    }

    /**
     * Returns the existing operation number if the client has used this non-null name before, otherwise a new number.
     */
    private int assignOperation(Endpoint client, @Nullable String name) {
        if (name != null) {
            Integer earlier = named.putIfAbsent(List.of(client.name(), name), operations);
            if (earlier != null) {
                return earlier;
            }
        }
        return operations++;
    }

    /** Returns a copy of a message. Records the copy if it is a client's command. */
    Message duplicated(Message message) {
        Message copy = message.duplicate();
        if (message.operation() != Response.NO_OPERATION) {
            copy.onArrival(() -> arrived.set(message.operation()));
            Node node = message.to().requireNode();
            ClientEvent.Role role =
                    sessions.get(message.operation()) ? ClientEvent.Role.SESSION : ClientEvent.Role.COMMAND;
            events.add(new ClientEvent.Invoked(
                    message.operation(), message.from().name(), node.index(), message.text(), role));
        }
        return copy;
    }

    void replied(Response response) {
        history.responded(response);
        Node node = response.from().node();
        if (response.operation() != Response.NO_OPERATION && node != null) {
            returned(new ClientEvent.Replied(
                    response.operation(), response.client().name(), node.index(), response.reply()));
        }
    }
}

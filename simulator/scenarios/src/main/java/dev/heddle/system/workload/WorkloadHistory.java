package dev.heddle.system.workload;

import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations of one execution, as they follow from the clients' events.
 *
 * <p>A command leaves some choices to the moment at which it is sent. It gets a new value if it has none, or if its own
 * has been used, so that values are unique in any schedule. A compare-and-set expects the last value that was seen.
 */
public final class WorkloadHistory {
    private final OperationText texts;
    private final Map<Integer, Invocation> byNumber = new HashMap<>();
    private final Map<Integer, Invocation> byValue = new HashMap<>();
    private final Map<Integer, List<Invocation>> byKey = new HashMap<>();
    private final Map<Integer, Integer> lastSeen = new HashMap<>();
    private final List<Invocation> actions = new ArrayList<>();
    private int highestValue;
    private int eventsRead;

    WorkloadHistory(OperationText texts) {
        this.texts = texts;
    }

    /** Reads the events up to the next first reply to an operation, and returns that operation. */
    Optional<Invocation> readUntilReply(Cluster cluster) {
        List<ClientEvent> events = cluster.clients();
        while (eventsRead < events.size()) {
            int position = eventsRead++;
            ClientEvent event = events.get(position);
            Invocation known = byNumber.get(event.operation());
            if (known == null) {
                begin(event, position, cluster);
            } else if (!(event instanceof ClientEvent.Replied reply)) {
                known.isDuplicated = true;
            } else if (!known.hasSucceeded()) {
                known.repliedNanos = cluster.nowNanos();
                end(known, (Result) reply.reply().value(), position);
                return Optional.of(known);
            }
        }
        return Optional.empty();
    }

    void readAll(Cluster cluster) {
        Optional<Invocation> replied;
        do {
            replied = readUntilReply(cluster);
        } while (replied.isPresent());
    }

    /** Returns the text of an operation that has just been sent, with the choices that were left open. */
    public String completeText(int number, Cluster cluster) {
        readAll(cluster);
        return texts.of(byNumber.get(number).operation);
    }

    private void begin(ClientEvent command, int position, Cluster cluster) {
        Invocation invocation = new Invocation(command, complete(texts.parse(command.text())), position, cluster);
        byNumber.put(command.operation(), invocation);
        if (invocation.isWrite()) {
            byValue.put(invocation.operation.value(), invocation);
            highestValue = Math.max(highestValue, invocation.operation.value());
        }
        if (invocation.isWrite() || invocation.isRead()) {
            byKey.computeIfAbsent(invocation.operation.key(), key -> new ArrayList<>()).add(invocation);
        } else {
            actions.add(invocation);
        }
    }

    private Operation complete(Operation given) {
        if (!texts.stores(given.type())) {
            return given;
        }
        boolean needsValue = given.value() == 0 || byValue.containsKey(given.value());
        int expected = given.expected() == OperationText.UNSET
                ? lastSeen.getOrDefault(given.key(), 0)
                : given.expected();
        return new Operation(given.type(), given.key(), needsValue ? highestValue + 1 : given.value(), expected, "");
    }

    private void end(Invocation invocation, Result result, int position) {
        invocation.result = result;
        if (result.outcome() != Result.Outcome.OK) {
            return;
        }
        invocation.succeededAt = position;
        if (invocation.isWrite()) {
            lastSeen.put(invocation.operation.key(), invocation.operation.value());
        } else if (invocation.isRead() && result.values().size() == 1) {
            lastSeen.put(invocation.operation.key(), Math.max(0, result.values().get(0)));
        }
    }

    /** Returns the reads and writes of a key, in the order in which they began. */
    List<Invocation> on(int key) {
        return byKey.getOrDefault(key, List.of());
    }

    /** Returns the operator's actions, in the order in which they began. */
    List<Invocation> actions() {
        return actions;
    }

    List<Invocation> successfulReadsOn(int key) {
        return on(key).stream().filter(one -> one.isRead() && one.hasSucceeded()).toList();
    }

    /** Returns the operation that has tried to store a value under a key. */
    Optional<Invocation> writerOf(int value, int key) {
        return Optional.ofNullable(byValue.get(value)).filter(writer -> writer.operation.key() == key);
    }

    /** Returns the anomaly if a read has returned a value that no operation can have stored. */
    Optional<Anomaly> checkOrigins(Invocation read) {
        for (int value : read.values()) {
            Optional<Anomaly> anomaly = checkOrigin(value, read);
            if (anomaly.isPresent()) {
                return anomaly;
            }
        }
        return Optional.empty();
    }

    /** Returns the anomaly if an operation has seen a value that no operation can have stored. */
    Optional<Anomaly> checkOrigin(int value, Invocation observer) {
        Optional<Invocation> writer = writerOf(value, observer.operation.key());
        if (writer.isEmpty()) {
            return Anomaly.of("%s has seen " + value + ", which no client has stored there", observer);
        }
        if (writer.get().hasFailed()) {
            return Anomaly.of("%s has seen the value of %s, which was said to have no effect", observer, writer.get());
        }
        return Optional.empty();
    }
}

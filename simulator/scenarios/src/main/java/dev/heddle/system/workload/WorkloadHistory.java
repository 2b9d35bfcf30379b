package dev.heddle.system.workload;

import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.Operation;
import dev.heddle.api.OperationType;
import dev.heddle.api.Result;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.reflection.Hooks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operations of one execution, as they follow from the clients' events.
 *
 * <p>A command leaves some choices to the moment at which it is sent. It gets a new value if it has none, or if its own
 * has been used, so that values are unique in any schedule. Its type chooses what it expects, unless its text says so.
 */
public final class WorkloadHistory {
    private final OperationText texts;
    private final Map<Integer, RecordedInvocation> byNumber = new HashMap<>();
    private final Map<Integer, Invocation> byValue = new HashMap<>();
    private final Map<Integer, OfKey> byKey = new HashMap<>();
    private final List<Invocation> actions = new ArrayList<>();
    private int highestValue;
    private int eventsRead;

    /** The part of the history that a workload's definition sees. */
    final class OfKey implements KeyHistory {
        final List<RecordedInvocation> recorded = new ArrayList<>();
        private final int key;

        private OfKey(int key) {
            this.key = key;
        }

        @Override
        public List<Invocation> operations() {
            return Collections.unmodifiableList(recorded);
        }

        @Override
        public Optional<Invocation> writerOf(int value) {
            return Optional.ofNullable(byValue.get(value)).filter(writer -> writer.operation().key() == key);
        }
    }

    WorkloadHistory(OperationText texts) {
        this.texts = texts;
    }

    /** Reads the events up to the next first reply to an operation, and returns that operation. */
    Optional<RecordedInvocation> readUntilReply(Cluster cluster) {
        List<ClientEvent> events = cluster.clients();
        while (eventsRead < events.size()) {
            int position = eventsRead++;
            ClientEvent event = events.get(position);
            RecordedInvocation known = byNumber.get(event.operation());
            if (known == null) {
                begin(event, position, cluster);
            } else if (!(event instanceof ClientEvent.Replied reply)) {
                known.duplicate();
            } else if (!known.hasSucceeded()) {
                known.end((Result) reply.reply().value(), position);
                return Optional.of(known);
            }
        }
        return Optional.empty();
    }

    /** Returns the text of an operation that has just been sent, with the choices that were left open. */
    public String completeText(int number, Cluster cluster) {
        Optional<RecordedInvocation> replied;
        do {
            replied = readUntilReply(cluster);
        } while (replied.isPresent());
        return texts.of(byNumber.get(number).operation());
    }

    private void begin(ClientEvent command, int position, Cluster cluster) {
        Operation given = texts.parse(command.text());
        Optional<OperationType> type = texts.types.named(given.type());
        Operation operation = type.map(known -> complete(given, known, cluster.name(command.node()))).orElse(given);
        RecordedInvocation invocation = new RecordedInvocation(command, operation,
                type.map(OperationType::role).orElse(OperationType.Role.UPDATE), position, cluster);
        byNumber.put(command.operation(), invocation);
        if (operation.value() > 0) {
            byValue.put(operation.value(), invocation);
            highestValue = Math.max(highestValue, operation.value());
        }
        if (invocation.isAction()) {
            actions.add(invocation);
        } else {
            on(operation.key()).recorded.add(invocation);
        }
    }

    private Operation complete(Operation given, OperationType type, String node) {
        boolean needsValue =
                OperationTypes.hasValue(type) && (given.value() == 0 || byValue.containsKey(given.value()));
        int expected = given.expected() == OperationText.UNSET
                ? chooseExpected(type, on(given.key()), node)
                : given.expected();
        return new Operation(given.type(), given.key(), needsValue ? highestValue + 1 : given.value(), expected, "");
    }

    private static int chooseExpected(OperationType type, KeyHistory history, String node) {
        String hook = "the choice of what '" + type.name() + "' expects";
        int expected = Hooks.call(hook, () -> type.expected().orElse(Holds::nextToRelease).applyAsInt(history, node));
        if (expected < 0 || expected > OperationText.MAX_NUMBER) {
            throw HookError.wrong(hook, "is " + expected + ", but must be from 0 to " + OperationText.MAX_NUMBER);
        }
        return expected;
    }

    OfKey on(int key) {
        return byKey.computeIfAbsent(key, OfKey::new);
    }

    /** Returns the operator's actions, in the order in which they began. */
    List<Invocation> actions() {
        return actions;
    }
}

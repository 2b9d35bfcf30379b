package dev.heddle.invariants;

import dev.heddle.harness.invariant.ChangedMessage;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Excerpt;
import java.util.List;

/** The invariants that hold in every system. Each turns a problem that the engine has detected into a violation. */
enum BuiltInInvariant implements Invariant {
    /**
     * No changed message: a message and the objects in it do not change between sending and delivery.
     *
     * <p>A message that does change shares mutable state, such as a list that its sender continues to use. This is a
     * data race, and behaves differently once the actors run in separate processes.
     *
     * <p>There are no false alarms: messages that an actor sends to itself and messages that the network duplicated
     * are not checked. Values computed on first use, such as a hash, do not count as changes. Neither do changes within
     * thread-safe objects, such as an {@code AtomicLong}, if sender and receiver are on the same node.
     */
    NO_CHANGED_MESSAGE("no-changed-message"),
    NO_UNCAUGHT_EXCEPTION(NoUncaughtException.ID),
    /**
     * No deadlock: no threads wait for each other, and no pool has all its threads waiting for work that needs one of
     * them.
     */
    NO_DEADLOCK(Deadlock.INVARIANT),
    /** No data race: no two threads concurrently access a non-thread-safe object or an actor's state. */
    NO_DATA_RACE(DataRace.INVARIANT);

    private final String id;

    BuiltInInvariant(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public boolean spoilsExecution() {
        return this == NO_DEADLOCK;
    }

    @Override
    public EventMonitor newMonitor() {
        return (cluster, acted) -> switch (this) {
            case NO_CHANGED_MESSAGE -> check(cluster.changedMessage());
            case NO_UNCAUGHT_EXCEPTION -> NoUncaughtException.check(cluster);
            case NO_DEADLOCK -> check(cluster.deadlock());
            case NO_DATA_RACE -> check(cluster.race());
        };
    }

    private Violation check(ChangedMessage message) {
        return message == null ? null : new Violation(id, message.nodes(), message.kind(),
                message.from() + " sent " + Excerpt.contrasted(message.sent(), message.received()) + " to "
                        + message.to() + ", which received " + Excerpt.contrasted(message.received(), message.sent())
                        + ": the message changed in transit because it shares mutable state")
                .showing(message.sent(), message.received());
    }

    private Violation check(Deadlock found) {
        return found == null ? null : new Violation(id, found.nodes(), found.kind(), found.description().words())
                .identifiedBy(found.description().values());
    }

    private Violation check(DataRace race) {
        return race == null ? null : new Violation(id, List.of(race.node()), race.locations(),
                new Violation.Description(race.description(), String.join("\n", race.details()), Evidence.NONE))
                .identifiedBy(List.of(race.id()));
    }
}

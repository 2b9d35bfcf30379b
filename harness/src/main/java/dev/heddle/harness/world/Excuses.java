package dev.heddle.harness.world;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.SqlErrors;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.ClientHistory.Origin;
import dev.heddle.harness.world.delivery.Contacts;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.FaultMarks.MarkTime;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.InjectedException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The rules for what a fault excuses. A fault excuses only what it hit: each rule needs a {@linkplain FaultMarks mark}
 * on the node in question, or on a node that it {@linkplain Contacts depends on}.
 */
public final class Excuses {
    /**
     * The time for which elections, hand-offs and backoffs may lose requests after a fault. With Akka's defaults,
     * downing a node and waiting for its lease takes about three minutes.
     */
    private static final long AFTERMATH_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final FaultMarks marks;
    private final Contacts contacts;
    private final ClientHistory clients;
    private final boolean simulatedTime;

    Excuses(FaultMarks marks, Contacts contacts, ClientHistory clients, boolean simulatedTime) {
        this.marks = marks;
        this.contacts = contacts;
        this.clients = clients;
        this.simulatedTime = simulatedTime;
    }

    /**
     * Returns true if a fault explains that a node logs errors, waits for long, sends messages that nobody handles, or
     * exits. This has no time limit, because a broken connection can lie unnoticed in a pool for any time.
     */
    public boolean coverTroubleOn(Node node) {
        return marks.isMarked(node) || contacts.reachOf(node).stream().anyMatch(marks::isMarked);
    }

    /** Returns true if a fault explains that a server's main method throws before it opens its port. */
    public boolean coverFailedStart(Node node, Throwable thrown) {
        // The type says little here, because frameworks such as Hibernate do not propagate the cause.
        return thrown instanceof Exception && node.host().hasLostContact();
    }

    /** Returns true if a restart or a storage fault may have damaged a node's files. */
    public boolean coverDamagedFiles(Node node) {
        return marks.isMarked(node) && (node.incarnation() > 1 || node.disk().isFaulty());
    }

    /** Returns true if a driver reports an unreachable database server, and a fault explains that. */
    boolean coverOutage(Node node, Throwable thrown, List<Node> nodes) {
        // A failed lookup keeps a node from ever contacting its database, so all databases count.
        List<Node> databases = nodes.stream().filter(Node::limitsConnections).toList();
        if (databases.isEmpty() || !coverTroubleOn(node)) {
            return false;
        }
        if (SqlErrors.meansFull(thrown) && databases.stream().anyMatch(Node::wasFull)) {
            return true;
        }
        // A connection pool reports no SQLSTATE if it has closed a broken connection.
        return SqlErrors.meansUnavailable(thrown) || SqlErrors.hasState(thrown, Objects::isNull);
    }

    /**
     * Returns true if a client's exception is an I/O error, a timeout or an error status, and a fault explains it.
     *
     * @param afterErrorStatus true if the client's last call returned an error status, which it may turn into any
     *     exception
     */
    public boolean coverClientException(Node client, Throwable thrown, boolean afterErrorStatus) {
        if (!coverTroubleOn(client) || CauseChain.anyMatch(thrown, Excuses::isAssertion)) {
            return false;
        }
        return afterErrorStatus || CauseChain.anyMatch(thrown, Excuses::isFailedCall)
                || SqlErrors.meansUnavailable(thrown) || SqlErrors.meansFull(thrown)
                || InjectedException.causes(thrown);
    }

    private static boolean isAssertion(Throwable thrown) {
        return thrown instanceof Error || SpecialCase.ASSERTION.appliesTo(thrown.getClass().getName());
    }

    private static boolean isFailedCall(Throwable thrown) {
        return extendsAny(thrown, SpecialCase.FAILED_CALL) && !extendsAny(thrown, SpecialCase.MALFORMED_DATA);
    }

    private static boolean extendsAny(Throwable thrown, SpecialCase types) {
        return Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> types.appliesTo(type.getName()));
    }

    /** Returns true if a fault has recently failed an actor on a node, which explains that the actor is gone. */
    boolean coverStoppedActor(Node node) {
        return isInAftermath(marks.latest(node, Harm.ACTOR_FAILURE), marks.now());
    }

    /**
     * Returns true if a fault hit something that a request passed through or waited for. An {@link Harm#ERROR} does
     * not count once the application has the request, because it can still reply.
     */
    boolean coverMissingReply(int operation, long recoveryBeginNanos) {
        Origin origin = clients.origin(operation);
        List<Node> reach = contacts.reachOf(origin.node());
        if (reach.stream().noneMatch(marks::isMarked)) {
            return false;
        }
        // A server that a fault has held up closes the connections that seem idle, before the application sees them.
        if (clients.wasTurnedAway(operation)
                && reach.stream().anyMatch(node -> isInAftermath(marks.latest(node, Harm.ERROR), origin.time()))) {
            return true;
        }
        // The request may wait in a stash or a queue, behind an earlier one that was hit.
        MarkTime since = clients.unansweredBefore(operation)
                .filter(earlier -> reach.contains(earlier.node()))
                .filter(earlier -> earlier.incarnation() == earlier.node().incarnation())
                .findFirst().orElse(origin).time();
        return reach.stream().anyMatch(node -> mayHaveLostWork(node, since) || keptWaiting(node, recoveryBeginNanos));
    }

    private boolean mayHaveLostWork(Node node, MarkTime since) {
        MarkTime loss = marks.latest(node, Harm.LOSS);
        if (loss.step() >= since.step() || marks.latest(node, Harm.ACTOR_FAILURE).step() >= since.step()) {
            return true;
        }
        // A request can reach a deposed leader, or a shard that is being handed off, long after the fault itself.
        return contacts.coordinates(node)
                && (isInAftermath(loss, since) || isInAftermath(marks.latest(node, Harm.DISRUPTION), since));
    }

    /** Returns false once the node has given up on its silent connections in time: then it has seen an error. */
    private boolean keptWaiting(Node node, long recoveryBeginNanos) {
        return marks.latest(node, Harm.SILENCE).nanos() >= recoveryBeginNanos;
    }

    private boolean isInAftermath(MarkTime mark, MarkTime time) {
        // In asynchronous time, the reaction to a fault can take any time.
        return mark.exists() && (!simulatedTime || time.nanos() - mark.nanos() <= AFTERMATH_NANOS);
    }
}

package dev.heddle.harness.world;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.SqlErrors;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.ClientHistory.Origin;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.delivery.Contacts;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.FaultMarks.MarkTime;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.host.NodeProcess;
import dev.heddle.harness.world.phase.PhaseView;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules for what a fault excuses. A fault excuses only what it hit, and only for a time: each rule needs a recent
 * {@linkplain FaultMarks mark} on the node in question, or on a node that it {@linkplain Contacts depends on}.
 */
public final class Excuses {
    /**
     * The longest time for which elections, hand-offs and backoffs may lose requests after a fault. With Akka's
     * defaults, downing a node and waiting for its lease takes about three minutes.
     * Most {@link UnstablePeriods} end sooner.
     */
    private static final long AFTERMATH_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The time for which errors follow a fault: a timeout of a minute, and then a circuit breaker's open state. */
    private static final long ERRORS_NANOS = TimeUnit.MINUTES.toNanos(2);
    /** The time for which connection attempts and statements fail after a fault: a timeout of a minute, with slack. */
    private static final long TIMEOUTS_NANOS = TimeUnit.SECONDS.toNanos(70);
    /** The time that a process may take to shut down after an injected exception. */
    private static final long FAIL_STOP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The stages of a process that decide which failures are expected. */
    public enum ProcessStage {
        /** The startup code is running. */
        STARTING,
        RUNNING,
        /** The process is leaving its cluster, which stops its actors. */
        LEAVING
    }

    private final FaultMarks marks;
    private final Contacts contacts;
    private final ClientHistory clients;
    private final boolean simulatedTime;
    private final BooleanSupplier isUnderLoad;
    private final UnstablePeriods unstablePeriods;

    /** The circumstances of an execution that widen or narrow the excuses. */
    record Conditions(boolean simulatedTime, BooleanSupplier isUnderLoad, UnstablePeriods unstablePeriods) {}

    Excuses(FaultMarks marks, Contacts contacts, ClientHistory clients, Conditions conditions) {
        this.marks = marks;
        this.contacts = contacts;
        this.clients = clients;
        simulatedTime = conditions.simulatedTime();
        isUnderLoad = conditions.isUnderLoad();
        unstablePeriods = conditions.unstablePeriods();
    }

    /**
     * Returns true if any fault so far may have influenced a node. This has no time limit, so it excuses nothing. It
     * tells a question from a failure, and a failure from a mistake in the scenario.
     */
    public boolean isAffected(Node node) {
        if (marks.isMarked(node)) {
            return true;
        }
        // Through a shared service, a slow or dead node can hold locks, and a wrong clock can take over a lease.
        return contacts.reachOf(node).stream().anyMatch(marks::isMarkedBeyondSkew)
                || contacts.peersOf(node).stream().anyMatch(marks::isMarked);
    }

    /** Returns the excuse for a node's timeouts, failed calls and lost messages. */
    public Excuse forTroubleOn(Node node) {
        return isAffected(node) ? byAgeOfFaultsAround(node) : Excuse.NONE;
    }

    private Excuse byAgeOfFaultsAround(Node node) {
        List<Node> reach = contacts.reachOf(node);
        return byAgeOfFaults(reach, reach.stream().anyMatch(contacts::coordinates) ? AFTERMATH_NANOS : ERRORS_NANOS);
    }

    private Excuse byAgeOfFaults(List<Node> nodes, long aftermathNanos) {
        // In asynchronous time, the reaction to a fault can take any time.
        if (!simulatedTime) {
            return Excuse.VALID;
        }
        long sinceNanos = marks.now().nanos() - aftermathNanos;
        boolean isRecent = nodes.stream().anyMatch(node -> marks.faultEndNanos(node) >= sinceNanos);
        return isRecent ? Excuse.VALID : Excuse.EXPIRED;
    }

    /** A failed lookup keeps a node from ever contacting its database, so all databases count. */
    private List<Node> withDatabases(List<Node> nodes) {
        return Stream.concat(nodes.stream(), contacts.databases().stream()).toList();
    }

    /** Returns true if a process is leaving its cluster, or if a recent pause may have let startup timeouts expire. */
    public boolean coverStoppingLibrary(Node node, ProcessStage stage) {
        return switch (stage) {
            case STARTING -> node.wasPaused() && byAgeOfFaults(List.of(node), TIMEOUTS_NANOS) == Excuse.VALID;
            case RUNNING -> false;
            case LEAVING -> true;
        };
    }

    /** Returns true if a process exits because it was ordered to, was downed, or has just got an injected exception. */
    public boolean coverExit(Node node) {
        if (isEnding(node) || node.gotInjectedErrorSince(marks.now().nanos() - FAIL_STOP_NANOS)) {
            return true;
        }
        // A server is part of the environment, in which it is always restarted.
        return node.isServer() && forTroubleOn(node) == Excuse.VALID;
    }

    /** Returns true if a node's process is on its way out, so that it no longer needs its threads. */
    public static boolean isEnding(Node node) {
        return node.handle() instanceof NodeProcess process && process.isEnding();
    }

    /** Returns true if a fault has broken a connection or a lookup of a node's current process. */
    public boolean coverLostContact(Node node) {
        return node.host().hasLostContact();
    }

    /**
     * Returns the excuse for an exception from a main method.
     *
     * @param beforeListening true if the process is a server that has yet to open its port
     */
    public Excuse forFailedMain(Node node, Throwable thrown, ProcessStage stage, boolean beforeListening) {
        if (stage == ProcessStage.LEAVING) {
            return Excuse.VALID;
        }
        boolean wasPaused = stage == ProcessStage.STARTING && node.wasPaused();
        // The type says little here, because frameworks such as Hibernate do not propagate the cause.
        boolean gaveUp = beforeListening && thrown instanceof Exception && coverLostContact(node);
        if (wasPaused || gaveUp || isOutage(node, thrown)) {
            return byAgeOfFaults(withDatabases(contacts.reachOf(node)), TIMEOUTS_NANOS);
        }
        return Excuse.NONE;
    }

    /** Returns true if a restart or a storage fault may have damaged a node's files. */
    public boolean coverDamagedFiles(Node node) {
        return marks.isMarked(node) && (node.incarnation() > 1 || node.disk().isFaulty());
    }

    /** Returns the excuse for an uncaught exception. Only a fault on the node itself or on a database gives one. */
    Excuse forUncaught(Node node, Throwable thrown) {
        return isOutage(node, thrown) ? byAgeOfFaults(withDatabases(List.of(node)), TIMEOUTS_NANOS) : Excuse.NONE;
    }

    /** Returns true if a driver reports an unreachable database server to a node that a fault has affected. */
    private boolean isOutage(Node node, Throwable thrown) {
        List<Node> databases = contacts.databases();
        if (databases.isEmpty() || !isAffected(node)) {
            return false;
        }
        if (SqlErrors.meansFull(thrown) && databases.stream().anyMatch(Node::wasFull)) {
            return true;
        }
        // A connection pool reports no SQLSTATE if it has closed a broken connection.
        return SqlErrors.meansUnavailable(thrown) || SqlErrors.hasState(thrown, Objects::isNull);
    }

    /**
     * Returns the excuse for a client's exception. Only an I/O error, a timeout or an error status can have one.
     *
     * @param afterErrorStatus true if the client's last call returned an error status, which it may turn into any
     *     exception: reading a field that an error body lacks throws a {@link NullPointerException}
     */
    public Excuse forClientException(Node client, Throwable thrown, boolean afterErrorStatus) {
        boolean callFailed = CauseChain.anyMatch(thrown, Excuses::isFailedCall) || SqlErrors.meansUnavailable(thrown)
                || SqlErrors.meansFull(thrown) || InjectedException.causes(thrown);
        if (CauseChain.anyMatch(thrown, Excuses::isAssertion) || !(callFailed || afterErrorStatus)) {
            return Excuse.NONE;
        }
        // A system may shed a load even without a fault. The share of failed requests is judged instead.
        if (isUnderLoad.getAsBoolean()) {
            return Excuse.VALID;
        }
        // Even a small skew can make a server reject a write, because of another server's timestamp.
        boolean isRejected = afterErrorStatus && contacts.reachOf(client).stream().anyMatch(marks::isMarked);
        return isRejected ? byAgeOfFaultsAround(client) : forTroubleOn(client);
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

    /** Records that a library stops an actor after an error. If a fault caused the error, it has hit the actor. */
    public void libraryStopsActorOn(Node node) {
        if (isAffected(node)) {
            marks.add(node, Harm.ACTOR_FAILURE);
        }
    }

    /** Returns true if a fault has recently failed an actor on a node, which explains that the actor is gone. */
    public boolean coverStoppedActor(Node node) {
        return isFeltSince(node, Harm.ACTOR_FAILURE, marks.now());
    }

    /**
     * Returns true if a fault hit something that a request passed through or waited for. An {@link Harm#ERROR} does
     * not count once the application has the request, because it can still reply.
     */
    boolean coverMissingReply(int operation, PhaseView phases, CallLog calls) {
        Origin origin = clients.origin(operation);
        List<Node> reach = contacts.reachOf(origin.node());
        if (reach.stream().noneMatch(marks::isMarked)) {
            return false;
        }
        if (reach.stream().anyMatch(node -> keptWaiting(node, phases.recoveryBeginNanos()))) {
            return true;
        }
        List<Node> workers = contacts.workersOf(origin.node());
        long recoveryNanos = phases.isRecovering() ? phases.recoveryDeadlineNanos() - phases.recoveryBeginNanos() : 0;
        if (hadDealtWithFaults(workers, origin.time(), recoveryNanos)) {
            return false;
        }
        MarkTime since = exposedSince(operation, workers);
        // An HTTP server that died before it responded has accepted no work, and its caller has got an error.
        Predicate<Node> reportedLoss =
                node -> contacts.speakOnlyHttp(origin.node(), node) && calls.hasOnlyFailedCalls(operation, node);
        if (workers.stream().anyMatch(node -> lostWork(node, since, origin.time()) && !reportedLoss.test(node))) {
            return true;
        }
        // The remaining faults lose nothing themselves, so they do not explain a reply that was long overdue.
        long overdueNanos = origin.time().nanos() + Math.max(AFTERMATH_NANOS, recoveryNanos);
        if (simulatedTime && reach.stream().noneMatch(node -> marks.wasMarkedBy(node, overdueNanos))) {
            return false;
        }
        // A server that a fault has held up closes the connections that seem idle, before the application sees them.
        if (clients.wasTurnedAway(operation) && reach.stream().anyMatch(node -> mayHaveTimedOut(node, origin.time()))) {
            return true;
        }
        return workers.stream().anyMatch(node -> mayHaveMovedWork(node, since));
    }

    /** Returns true if a request met a cluster that had dealt with all faults, and no new one got in its way. */
    private boolean hadDealtWithFaults(List<Node> workers, MarkTime sent, long recoveryNanos) {
        if (!simulatedTime || workers.stream().noneMatch(contacts::coordinates)) {
            return false;
        }
        // The cluster does not show that a failed actor is still waiting for its restart.
        if (workers.stream().anyMatch(node -> isFeltSince(node, Harm.ACTOR_FAILURE, sent))) {
            return false;
        }
        return unstablePeriods.wasStableAround(sent.nanos(), recoveryNanos);
    }

    /** Returns the time from which a loss can block a request, which may wait in a stash behind an earlier one. */
    private MarkTime exposedSince(int operation, List<Node> workers) {
        MarkTime oldest = clients.openBefore(operation)
                .filter(earlier -> workers.contains(earlier.node()))
                .filter(earlier -> earlier.incarnation() == earlier.node().incarnation())
                .findFirst().orElse(clients.origin(operation)).time();
        // Only an equal command shows that the way was free. Any other may have gone to another entity.
        return clients.lastAnsweredLike(operation).map(Origin::time)
                .filter(overtaking -> overtaking.step() > oldest.step()).orElse(oldest);
    }

    /** Returns true if a node has lost work that a request depends on, and not long before the request was sent. */
    private boolean lostWork(Node node, MarkTime exposed, MarkTime sent) {
        return Stream.of(Harm.LOSS, Harm.ACTOR_FAILURE)
                .anyMatch(harm -> marks.latest(node, harm).step() >= exposed.step() && isFeltSince(node, harm, sent));
    }

    private boolean mayHaveTimedOut(Node node, MarkTime since) {
        return isFeltSince(node, Harm.ERROR, since) || isFeltSince(node, Harm.SMALL_SKEW, since);
    }

    /** Returns true if a request may have reached a deposed leader, or a shard that was being handed off. */
    private boolean mayHaveMovedWork(Node node, MarkTime since) {
        if (isFeltSince(node, Harm.LOSS, since)) {
            return contacts.coordinates(node);
        }
        // A hand-off takes two. Periodic messages that no other node ever acts on, such as metrics, move nothing.
        if (contacts.protocolSenders() < 2) {
            return false;
        }
        if (isFeltSince(node, Harm.DISRUPTION, since)) {
            return contacts.coordinates(node);
        }
        return isFeltSince(node, Harm.SMALL_SKEW, since) && contacts.runsOwnProtocol(node);
    }

    /** Returns false once the node has given up on its silent connections in time: then it has seen an error. */
    private boolean keptWaiting(Node node, long recoveryBeginNanos) {
        return marks.latest(node, Harm.SILENCE).nanos() >= recoveryBeginNanos;
    }

    /** Returns true if a harm or its aftermath affected a node at the given time, or at any later time. */
    private boolean isFeltSince(Node node, Harm harm, MarkTime time) {
        MarkTime mark = marks.latest(node, harm);
        if (!mark.exists()) {
            return false;
        }
        // In asynchronous time, the reaction to a fault can take any time.
        return !simulatedTime || time.nanos() - mark.nanos() <= AFTERMATH_NANOS;
    }
}

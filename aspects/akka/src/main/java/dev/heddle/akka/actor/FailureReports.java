package dev.heddle.akka.actor;

import akka.ConfigurationException;
import akka.actor.ActorCell;
import akka.actor.ActorInitializationException;
import akka.actor.ActorKilledException;
import com.typesafe.config.ConfigException;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.world.Excuse;
import dev.heddle.harness.world.FailureQuestions;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.lang.reflect.InvocationTargetException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules for reporting actor failures to the engine. */
final class FailureReports {
    private static final Set<String> TYPED_WRAPPERS = Set.of("TypedActorFailedException", "UnstashException");
    /** The exception messages of a shard that restarts because its remember-entities store times out or has stopped. */
    private static final Pattern SHARD_RESTARTS =
            Pattern.compile("Async write timed out after .*|Remember entities store .* crashed");

    private final ActorHost host;
    private final Port port;

    FailureReports(ActorHost host) {
        this.host = host;
        port = host.port;
    }

    /** Reports an exception that escaped from an actor's code. */
    void threw(ActorIdentity actor, Throwable thrown) {
        actor.operation = Response.NO_OPERATION;
        if (isIntentional(thrown) || root(thrown) instanceof ProcessEnded) {
            return;
        }
        Throwable reason = reason(root(thrown));
        if (isFromStore(reason)) {
            boolean followsFault = recordStoreFailure(reason);
            if (followsFault) {
                return;
            }
        } else if (!actor.isApplication()) {
            markLibraryFailure();
        }
        if (isInSettings(thrown, actor) && hasIntactSettings(actor.endpoint())) {
            // The node's start-up code may hit the same error. Report it in the same way, whichever comes first.
            throw HookError.threw(actor.endpoint().name(), root(thrown), "correct the configuration");
        } else if (actor.isApplication()) {
            failed(actor.endpoint(), thrown);
        } else if (!host.isStopping() && !isRestart(thrown)) {
            systemActorFailed(actor.cell(), thrown);
        }
    }

    /**
     * Reports the failure of one of Akka's own actors, such as a journal, because nodes that need it would wait
     * forever. If the actor cannot start even though no fault has occurred, the configuration is wrong. Any other
     * failure counts as a failure of the node that the actor works for.
     */
    private void systemActorFailed(ActorCell actor, Throwable thrown) {
        String name = host.nameOf("", ActorHost.pathOf(actor));
        Endpoint user = port.running();
        boolean isOutsideNodes = user == null || host.system() == null;
        if (isOutsideNodes || failsToStartWithoutFault(thrown)) {
            throw HookError.threw("the system actor " + name, root(thrown),
                    "correct its class or its configuration: actors that need it would wait forever");
        }
        port.failed(new Failure(user.node().index(), name, root(thrown)));
    }

    private boolean failsToStartWithoutFault(Throwable thrown) {
        return thrown instanceof ActorInitializationException && !isAffected();
    }

    /** Returns true if Akka rejected its settings. A missing application setting counts as an application failure. */
    private static boolean isInSettings(Throwable thrown, ActorIdentity actor) {
        return CauseChain.anyMatch(thrown, cause -> {
            if (cause instanceof ConfigException) {
                return !actor.isApplication();
            }
            return cause instanceof ConfigurationException && !(cause instanceof NoClusterException);
        });
    }

    /** Returns true for the failure of a journal or store, even if an actor has wrapped, rethrown or escalated it. */
    private boolean isFromStore(Throwable thrown) {
        if (StoreOutages.isFromStore(thrown)) {
            return true;
        }
        return port.running() != null && StoreErrors.of(host.process(port.running().node())).areBehind(thrown);
    }

    /**
     * Reports that the running actor's journal or store has failed. Returns true if a fault may have caused that, so
     * that it is at most a question.
     */
    boolean recordStoreFailure(Throwable cause) {
        markLibraryFailure();
        Optional<StoreOutages.Kind> outage = StoreOutages.kindOf(cause);
        if (outage.isEmpty() || !isAffected()) {
            return false;
        }
        Node node = port.running().node();
        StoreErrors.of(host.process(node)).add(cause);
        StoreOutages.Kind kind = outage.get();
        if (kind != StoreOutages.Kind.OUTAGE || port.excuses().forTroubleOn(node) != Excuse.VALID) {
            port.question(node, cause,
                    thrown -> FailureQuestions.ofStoreFailure(node, kind.error, kind.suspicion, thrown));
        }
        return true;
    }

    /** Records that Akka handles an error by stopping an actor, so that the application has no chance to reply. */
    private void markLibraryFailure() {
        if (port.running() != null) {
            port.excuses().libraryStopsActorOn(port.running().node());
        }
    }

    private boolean isAffected() {
        return port.running() != null && port.excuses().isAffected(port.running().node());
    }

    private boolean hasIntactSettings(Endpoint actor) {
        return actor == null ? !isAffected() : !port.excuses().coverDamagedFiles(actor.node());
    }

    /** Reports an unhandled exception, unless the node is down. */
    private void failed(Endpoint actor, Throwable thrown) {
        if (actor.node().up()) {
            if (CauseChain.anyMatch(thrown, NoClusterException.class::isInstance)) {
                port.uncontrolled(new UncontrolledBehavior(
                        actor.name() + " used Akka Cluster, but the scenario is not a cluster",
                        "create the scenario with Actors.cluster, or find the other nodes with NodeContext.ref",
                        thrown));
            }
            port.failed(new Failure(actor.node().index(), actor.name(), reason(root(thrown))));
        }
    }

    /** Returns the exception for which a typed actor has stopped. Its wrapper has it as a field, and not as a cause. */
    private static Throwable reason(Throwable thrown) {
        if (isWrapper(thrown) && thrown instanceof scala.Product wrapper && wrapper.productArity() > 0
                && wrapper.productElement(0) instanceof Throwable reason) {
            return reason;
        }
        return thrown;
    }

    /** Returns the original exception, without the exceptions that Akka wraps around it. */
    private static Throwable root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null && isWrapper(root)) {
            root = root.getCause();
        }
        return root;
    }

    private static boolean isWrapper(Throwable thrown) {
        return thrown instanceof ActorInitializationException
                || thrown instanceof InvocationTargetException
                || TYPED_WRAPPERS.contains(thrown.getClass().getSimpleName());
    }

    /** Returns true if Akka stops an actor on purpose: by {@code Kill} or by an unhandled {@code Terminated}. */
    private static boolean isIntentional(Throwable thrown) {
        Throwable root = root(thrown);
        // Compare by name, because Akka Typed has a separate DeathPactException.
        return root instanceof ActorKilledException || root.getClass().getSimpleName().equals("DeathPactException");
    }

    /** Returns true if a singleton manager or shard threw the exception to restart itself after a timeout. */
    private static boolean isRestart(Throwable thrown) {
        return thrown.getClass().getSimpleName().equals("ClusterSingletonManagerIsStuck")
                || SHARD_RESTARTS.matcher(String.valueOf(thrown.getMessage())).matches();
    }
}

package dev.heddle.akka.actor;

import akka.ConfigurationException;
import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.invariant.CauseChain;

/**
 * Thrown to an actor that uses Akka Cluster. If there is no cluster, Akka itself throws a configuration exception,
 * which applications catch to continue without a cluster. The execution is rejected only if the exception is not
 * caught.
 */
public final class NoClusterException extends ConfigurationException {
    private static final long serialVersionUID = 1;

    public NoClusterException() {
        super("the nodes of this scenario share one actor system, without Akka Cluster");
    }

    /** Returns a report if this exception is among the causes of an actor's failure, otherwise null. */
    static UncontrolledBehavior uncontrolled(String actor, Throwable thrown) {
        if (!CauseChain.anyMatch(thrown, cause -> cause instanceof NoClusterException)) {
            return null;
        }
        return new UncontrolledBehavior(actor + " used Akka Cluster, but the scenario is not a cluster",
                "create the scenario with Actors.cluster, or find the other nodes with NodeContext.ref",
                thrown);
    }
}

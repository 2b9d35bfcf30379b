package dev.heddle.akka.actor;

import akka.ConfigurationException;

/**
 * An exception thrown in an actor that uses Akka Cluster. If there is no cluster, Akka itself throws a configuration
 * exception, which applications catch in order to run standalone. The execution is reported as unsupported only if the
 * exception is not caught.
 */
public final class NoClusterException extends ConfigurationException {
    private static final long serialVersionUID = 1;

    public NoClusterException() {
        super("the nodes of this scenario share one actor system, without Akka Cluster");
    }
}

package dev.heddle.akka;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.harness.world.Endpoint;

/**
 * The reply address of one client command. Every message sent to it is an answer to that command and arrives at once.
 *
 * <p>All addresses of a client are equal, because they stand for one client. Only the instance identifies the command.
 * In a cluster, the path also contains the number of the command, so that other nodes can answer it.
 */
final class ClientRef extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient SystemController controller;
    private final transient Endpoint endpoint;
    private final int operation;

    ClientRef(
            SystemController controller, ActorRefProvider provider, ActorPath path, Endpoint endpoint, int operation) {
        super(provider, path);
        this.controller = controller;
        this.endpoint = endpoint;
        this.operation = operation;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        controller.respond(endpoint, operation, message);
    }
}

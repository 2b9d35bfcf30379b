package dev.heddle.akka.actor;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.harness.world.delivery.Endpoint;

/**
 * The reply address of one client command. Every message sent to it is a reply to that command and arrives immediately.
 *
 * <p>All addresses of a client are equal, because they represent the same client. Only the instance identifies the
 * command. In a cluster, the path also contains the command number, so that other nodes can reply.
 */
public final class ClientRef extends AddressRef {
    /** The name and path of the parent of all clients. */
    public static final String PARENT = "clients";
    public static final String PATH = "/" + PARENT + "/";

    private static final long serialVersionUID = 1;

    private final transient ActorHost host;
    private final transient Endpoint endpoint;
    private final int operation;

    public ClientRef(ActorHost host, ActorRefProvider provider, ActorPath path, Endpoint endpoint, int operation) {
        super(provider, path);
        this.host = host;
        this.endpoint = endpoint;
        this.operation = operation;
    }

    int operation() {
        return operation;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        host.respond(endpoint, operation, message);
    }
}

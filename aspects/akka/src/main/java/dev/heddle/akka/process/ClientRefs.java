package dev.heddle.akka.process;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.InternalActorRef;
import akka.actor.Nobody$;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.harness.world.delivery.Endpoint;
import java.util.function.Function;
import scala.collection.Iterator;

/**
 * The parent of all clients. It resolves {@code /clients/NAME/NUMBER}, the address of a client's command, when another
 * node replies to it.
 */
final class ClientRefs extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient ActorHost host;
    private final transient Function<String, Endpoint> clients;

    ClientRefs(ActorHost host, ActorRefProvider provider, Function<String, Endpoint> clients) {
        super(provider, provider.rootPath().child(ClientRef.PARENT));
        this.host = host;
        this.clients = clients;
    }

    ClientRef of(Endpoint client, int operation) {
        ActorPath address = path().child(client.name()).child(String.valueOf(operation));
        return new ClientRef(host, provider(), address, client, operation);
    }

    @Override
    public InternalActorRef getChild(Iterator<String> names) {
        String client = names.hasNext() ? names.next() : "";
        return names.hasNext() ? of(clients.apply(client), Integer.parseInt(names.next())) : Nobody$.MODULE$;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        // /clients is only a parent path and receives no messages.
    }
}

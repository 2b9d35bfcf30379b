package dev.heddle.akka.process;

import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystemImpl;
import akka.actor.InternalActorRef;
import akka.actor.LocalActorRefProvider;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.RemoteActorRefProvider;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorClient;
import dev.heddle.akka.actor.ClientRef;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.system.process.ArrivedCommand;
import dev.heddle.system.process.ClientMessages;
import dev.heddle.system.process.ProcessPlugin;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import scala.collection.immutable.Map.Map1;

/** A router that delivers client commands to the actors of one process. */
final class ActorCommandRouter {
    private final ActorSystems systems;
    private final ClientMessages messages;
    private final Map<ActorRefProvider, ClientRefs> clients = new IdentityHashMap<>();
    /** The actor that the scenario has chosen for commands, or null. */
    private ActorRef entry;

    ActorCommandRouter(ActorSystems systems, ClientMessages messages) {
        this.systems = systems;
        this.messages = messages;
    }

    /** Lets the actors of a new system, and other nodes, reply to the clients of this process. */
    void connect(ClientRefs refs) {
        ActorRefProvider provider = refs.provider();
        clients.put(provider, refs);
        (provider instanceof LocalActorRefProvider local ? local : ((RemoteActorRefProvider) provider).local())
                .registerExtraNames(new Map1<>(ClientRef.PARENT, refs));
    }

    /** Chooses the actor for commands without a path. If the object is not an actor, the guardian receives them. */
    void choose(Object actor) {
        entry = actor instanceof ActorRef classic ? classic : actor == null ? null : classic(actor);
    }

    /**
     * Returns the classic reference of a typed actor, or null. This is a separate method, because Akka Typed may be
     * missing from the classpath.
     */
    private static ActorRef classic(Object actor) {
        return actor instanceof akka.actor.typed.ActorRef<?> typed ? Adapter.toClassic(typed) : null;
    }

    boolean hasEntry() {
        return entry != null;
    }

    /** See {@link ProcessPlugin#deliver}. */
    boolean deliver(ArrivedCommand command, boolean arriving) {
        InternalActorRef receiver = receiver(command.path());
        if (receiver != null) {
            Message arrived = command.arrived();
            ClientRef client = clients.get(receiver.provider()).of(arrived.from(), arrived.operation());
            Activity.passOn(arriving ? arrived : null,
                    () -> receiver.tell(messages.message(command, new ActorClient(client)), client));
            if (!(receiver instanceof ActorRefWithCell)) {
                // A stream stage has no handler that could report the command as handled.
                SimulatedProcess process = SimulatedProcess.current();
                process.jvm().port().handledCommand(process.node(), arrived.operation());
            }
        }
        return receiver != null;
    }

    /** Returns the actor at the given path, or null if there is none yet. */
    private InternalActorRef receiver(String path) {
        if (path.isEmpty() && entry != null) {
            return (InternalActorRef) entry;
        }
        List<ActorSystemImpl> running = systems.running();
        for (ActorSystemImpl system : running) {
            ActorRef actor = system.provider().resolveActorRef(system.provider().rootPath() + path);
            if (path.isEmpty() ? system.guardianProps().isDefined() : actor instanceof ActorRefWithCell) {
                return path.isEmpty() ? system.guardian() : (InternalActorRef) actor;
            }
        }
        if (path.isEmpty() && !running.isEmpty()) {
            throw HookError.wrong("the scenario", "sends commands to the guardian of a classic actor system, which"
                    + " does not handle commands; specify the actor's path, as in clientsSend(\"/user/shop\", …)");
        }
        return null;
    }
}

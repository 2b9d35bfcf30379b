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
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.system.process.ArrivedCommand;
import dev.heddle.system.process.ArrivedCommand.DeliveryTime;
import dev.heddle.system.process.ClientMessages;
import dev.heddle.system.process.ProcessPlugin;
import java.util.IdentityHashMap;
import java.util.List;
import scala.collection.immutable.Map.Map1;

/** A router that delivers client commands to the actors of one process. */
final class ActorCommandRouter {
    private final ActorSystems systems;
    private final ClientMessages messages;
    private final IdentityHashMap<ActorRefProvider, ClientRefs> clients = new IdentityHashMap<>();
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
        localPartOf(provider).registerExtraNames(new Map1<>(ClientRef.PARENT, refs));
    }

    private static LocalActorRefProvider localPartOf(ActorRefProvider provider) {
        return provider instanceof LocalActorRefProvider local ? local : ((RemoteActorRefProvider) provider).local();
    }

    /** Chooses the actor for commands without a path. If the object is not an actor, the guardian receives them. */
    void choose(Object actor) {
        if (actor == null) {
            entry = null;
        } else if (actor instanceof ActorRef classic) {
            entry = classic;
        } else {
            entry = classicOfTyped(actor);
        }
    }

    /**
     * Returns the classic reference of a typed actor, or null. This is a separate method, because Akka Typed may be
     * missing from the classpath.
     */
    private static ActorRef classicOfTyped(Object actor) {
        return actor instanceof akka.actor.typed.ActorRef<?> typed ? Adapter.toClassic(typed) : null;
    }

    boolean hasEntry() {
        return entry != null;
    }

    /** See {@link ProcessPlugin#deliver}. */
    boolean deliver(ArrivedCommand command, DeliveryTime time) {
        InternalActorRef receiver = command.path().isEmpty() ? defaultReceiver() : actorAt(command.path());
        if (receiver == null) {
            return false;
        }
        Message arrived = command.arrived();
        ClientRef client = clients.get(receiver.provider()).of(arrived.from(), arrived.operation());
        // The engine's record of a command that has waited is used up, so its message gets a new one.
        Message reusedRecord = time == DeliveryTime.ON_ARRIVAL ? arrived : null;
        Activity.passOn(reusedRecord, () -> receiver.tell(messages.message(command, new ActorClient(client)), client));
        if (!(receiver instanceof ActorRefWithCell)) {
            // A stream stage has no handler that could report the command as handled.
            SimulatedProcess process = SimulatedProcess.current();
            process.jvm().port().handledCommand(process.node(), arrived.operation());
        }
        return true;
    }

    /** Returns the actor at the given path, or null if there is none yet. */
    private InternalActorRef actorAt(String path) {
        for (ActorSystemImpl system : systems.running()) {
            ActorRef actor = system.provider().resolveActorRef(system.provider().rootPath() + path);
            if (actor instanceof ActorRefWithCell) {
                return (InternalActorRef) actor;
            }
        }
        return null;
    }

    /** Returns the actor for commands without a path, or null if there is no actor system yet. */
    private InternalActorRef defaultReceiver() {
        if (entry != null) {
            return (InternalActorRef) entry;
        }
        List<ActorSystemImpl> running = systems.running();
        if (running.isEmpty()) {
            return null;
        }
        for (ActorSystemImpl system : running) {
            if (system.guardianProps().isDefined()) {
                return system.guardian();
            }
        }
        throw HookError.wrong("the scenario", "sends commands to the guardian of a classic actor system, which"
                + " does not handle commands; specify the actor's path, as in clientsSend(\"/user/shop\", …)");
    }
}

package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorContext;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.Scheduler;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.UniqueAddress;
import akka.dispatch.Dispatchers$;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.TaskInvocation;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Terminate;
import akka.pattern.PromiseActorRef;
import com.typesafe.config.Config;
import dev.heddle.akka.cluster.ConfigResults;
import dev.heddle.akka.cluster.SimulatedTransport;
import dev.heddle.akka.jdk.Current;
import dev.heddle.akka.persistence.Plugins;
import java.util.ArrayList;
import java.util.List;
import scala.Option;

/** The methods that the aspects call, one for each piece of advice on Akka's code. */
public final class Advice {
    private Advice() {}

    /** Returns the controller that is active on the calling thread, or null. */
    public static SystemController current() {
        return Current.controller() instanceof JdkCalls calls ? calls.controller() : null;
    }

    private static SystemController controller(MessageDispatcher dispatcher) {
        return ((ControlledDispatcher) dispatcher).controller();
    }

    // ---- dispatchers ----

    /** Returns true if the engine delivers the message instead of Akka. */
    public static boolean takes(MessageDispatcher dispatcher, ActorCell receiver, Envelope envelope) {
        SystemController controller = controller(dispatcher);
        return controller != null && controller.takes(receiver, envelope);
    }

    /** Returns true if a system message was redirected to the node's current actor. */
    public static boolean redirects(MessageDispatcher dispatcher, ActorCell receiver, SystemMessage message) {
        SystemController controller = controller(dispatcher);
        if (message instanceof Terminate && isGuardian(receiver)) {
            terminatesSystem();
        }
        return controller != null && controller.redirects(receiver, message);
    }

    /** Queues a mailbox to run on the engine's thread. */
    public static boolean enqueue(
            MessageDispatcher dispatcher, Mailbox mailbox, boolean hasMessage, boolean hasSystemMessage) {
        return controller(dispatcher).enqueue(mailbox, hasMessage, hasSystemMessage);
    }

    /** Queues a task. */
    public static void execute(MessageDispatcher dispatcher, TaskInvocation task) {
        controller(dispatcher).execute(task, dispatcher.id().equals(Dispatchers$.MODULE$.InternalDispatcherId()));
    }

    // ---- actors ----

    /** Called before an actor handles a message. */
    public static void begins(ActorCell cell) {
        SystemController controller = controller(cell.dispatcher());
        if (controller != null) {
            controller.begins(controller.state(cell));
        }
    }

    /** Called before an actor handles a system message. */
    public static void enters(ActorCell cell) {
        SystemController controller = controller(cell.dispatcher());
        if (controller != null) {
            controller.state(cell).enter();
        }
    }

    /** Called before a message reaches the actor's own code. */
    public static void receives(ActorCell cell) {
        CellState state = ((ControlledCell) cell).cellState();
        // The state belongs to this execution, because the actor has begun to handle a message.
        if (state != null) {
            state.controller.receives(state);
        }
    }

    /** Called after an actor has handled a message, also if it threw an exception. */
    public static void ends(ActorCell cell) {
        CellState state = ((ControlledCell) cell).cellState();
        if (state != null) {
            state.leave();
        }
    }

    /** Called when an exception leaves an actor's code. */
    public static void threw(ActorCell cell, Throwable thrown) {
        SystemController controller = controller(cell.dispatcher());
        if (controller != null) {
            controller.failures().threw(controller.state(cell), thrown);
        }
    }

    /** Called when the supervision of the running typed actor catches an exception. */
    public static void supervised(Throwable thrown) {
        SystemController controller = current();
        if (controller != null && controller.running() != null) {
            controller.failures().threw(controller.running(), thrown);
        }
    }

    /** Returns the uid of a new actor. */
    public static int uid() {
        return current().naming().uid();
    }

    /** Returns true for an actor that a node creates at top level without a name. */
    public static boolean namesTopLevel(ActorCell parent) {
        SystemController controller = current();
        return controller != null && controller.slot() != null
                && isGuardian(parent);
    }

    private static boolean isGuardian(ActorCell actor) {
        return actor.self() == actor.systemImpl().guardian();
    }

    /** Returns the name of an actor that a node creates at top level. */
    public static String topLevelName() {
        return current().naming().topLevelName();
    }

    /** Called after an actor was created at top level. */
    public static void created(ActorRef actor) {
        SystemController controller = current();
        if (controller != null) {
            controller.registry().adopt(controller.slot(), actor);
        }
    }

    // ---- ask ----

    /** Called when an ask begins. */
    public static void asked(PromiseActorRef ask) {
        SystemController controller = current();
        if (controller != null) {
            controller.asks().open(ask);
        }
    }

    /** Returns true if the engine delivers the answer instead of Akka. */
    public static boolean takesAnswer(PromiseActorRef ask, Object message, ActorRef sender) {
        SystemController controller = current();
        return controller != null && controller.asks().takes(ask, message, sender);
    }

    /** Returns the path of an ask's temporary actor. */
    public static ActorPath askPath(ActorPath original) {
        SystemController controller = current();
        return controller == null ? original : controller.naming().askPath(original);
    }

    // ---- the system ----

    /** Returns the scheduler for an actor system that is being created under test. */
    public static Scheduler scheduler() {
        return current().scheduler();
    }

    /** Called before an actor system is created, which nodes must not do. */
    public static void createsSystem() {
        refuseToNodes("created another actor system", "use getContext().getSystem() instead");
    }

    /** Called before an actor system terminates. Nodes must not cause that if they share the system. */
    public static void terminatesSystem() {
        refuseToNodes(
                "ended the actor system, which it shares with the other nodes under test",
                "stop the node's actor with getContext().stop(getSelf())");
        if (connection() instanceof SimulatedTransport transport) {
            transport.beginTermination();
        }
    }

    /**
     * Stops the node of a failed top-level actor instead of terminating the actor system. Returns false if the
     * supervisor is not the guardian, or the actor belongs to no node.
     */
    public static boolean endsNode(ActorContext supervisor, ActorRef child) {
        SystemController controller = current();
        return controller != null && supervisor instanceof ActorCell cell && isGuardian(cell)
                && controller.registry().stopNodeOf(child);
    }

    private static void refuseToNodes(String what, String remedy) {
        SystemController controller = current();
        if (controller != null && controller.registry().sharesSystem() && controller.slot() != null) {
            throw Current.controller().refuse(what, remedy);
        }
    }

    /** Returns the configuration for a new actor system. In a cluster, adds the node's address. */
    public static Config config(Config applicationConfig, String name) {
        ClusterNode node = clusterNode();
        return node == null ? applicationConfig : node.config(applicationConfig, name);
    }

    /** Called after an actor system has started. */
    public static void systemCreated(ActorSystemImpl system) {
        ClusterNode node = clusterNode();
        if (node != null) {
            node.created(system);
        }
    }

    /** Returns the node of a cluster whose code is running, or null. */
    private static ClusterNode clusterNode() {
        SystemController controller = current();
        return controller != null && controller.registry() instanceof ClusterRegistry own ? own.node() : null;
    }

    /** Returns the connection of a new actor system to the other nodes, or null if the system is not under test. */
    public static Object connect(Object system, Object provider) {
        ClusterNode node = clusterNode();
        return node == null ? null : node.connect(system, provider);
    }

    /** Returns the connection to the other nodes, or null if the running actor system is not under test. */
    public static Object connection() {
        ClusterNode node = clusterNode();
        return node == null ? null : node.transport();
    }

    /** Quarantines a node that has left gracefully. Returns false if the system is not under test. */
    public static boolean quarantinesHarmlessly(Address address, Option<Object> uid, String reason) {
        if (connection() instanceof SimulatedTransport transport) {
            transport.quarantine(address, uid, reason, true);
            return true;
        }
        return false;
    }

    /** Called when the split-brain resolver removes members from the cluster. */
    public static void removes(Object decision, scala.collection.Iterable<UniqueAddress> members) {
        ClusterNode node = clusterNode();
        if (node != null) {
            List<Address> addresses = new ArrayList<>();
            members.foreach(member -> addresses.add(member.address()));
            node.recordDowning(decision.toString(), addresses);
        }
    }

    /** Returns the binding of a simulated HTTP server, or null if the server does not run in a cluster under test. */
    public static Object bindsHttp(Object http, Object handler, int port) {
        ClusterNode node = clusterNode();
        return node == null ? null : node.http().bind(http, handler, port);
    }

    /** Returns the configuration cache of the running cluster node, or null. */
    public static ConfigResults configResults() {
        ClusterNode node = clusterNode();
        return node == null ? null : node.configResults();
    }

    /** Called before an extension is created, with its classic or typed id. */
    public static void createsExtension(Object id) {
        SystemController controller = current();
        if (controller != null) {
            Extensions.created(controller, id);
        }
    }

    /** Returns the simulated journal or snapshot store for a plugin, or null if the system is not under test. */
    public static ActorRef databasePlugin(Object persistence, String name, Config config) {
        SystemController controller = current();
        return controller == null ? null : Plugins.create(controller.database(), persistence, name, config);
    }

    /** Called before a typed persistent actor handles a command. */
    public static void handlesCommand() {
        SystemController controller = current();
        if (controller != null) {
            controller.database().handlerBegins();
        }
    }

    /** Returns the simulated store for durable states, or null if the registry is for another kind of plugin. */
    public static Object stateStore(Object registry) {
        SystemController controller = current();
        return controller == null
                ? null
                : Plugins.createStateStore(controller.database(), registry, (ExtendedActorSystem) controller.system());
    }

    /** Returns a simulated lease, or null if the system is not under test. */
    public static Object lease(Object settings) {
        SystemController controller = current();
        return controller == null ? null : Plugins.createLease(controller.database(), settings);
    }

    /** Called after the application has started an actor with {@code systemActorOf}. */
    public static void startedActor(Object actor) {
        ClusterNode node = clusterNode();
        if (node != null) {
            node.started(Adapter.toClassic((akka.actor.typed.ActorRef<?>) actor));
        }
    }

    /** Called before Akka creates an actor or extension for the whole system. */
    public static void beginInfrastructure() {
        SystemController controller = current();
        if (controller != null) {
            controller.infrastructure().begin();
        }
    }

    /** Called after Akka has created an actor or extension for the whole system. */
    public static void endInfrastructure() {
        SystemController controller = current();
        if (controller != null) {
            controller.infrastructure().end();
        }
    }

    /** Sets the key that becomes the name of the next timer. */
    public static void timerKey(Object key) {
        SystemController controller = current();
        if (controller != null) {
            controller.scheduler().nextName(key);
        }
    }
}

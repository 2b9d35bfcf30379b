package dev.heddle.akka.shared;

import akka.actor.ActorCell;
import akka.actor.ActorContext;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.Create;
import akka.dispatch.sysmsg.SystemMessage;
import akka.dispatch.sysmsg.Terminate;
import akka.pattern.PromiseActorRef;
import dev.heddle.akka.actor.Activity;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.actor.NoClusterException;
import dev.heddle.akka.actor.Receiver;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The methods called by advice to isolate nodes that share an actor system. */
public final class SharedAdvice {
    /** Packages whose extensions keep no state between executions. */
    private static final List<String> STATELESS =
            List.of("akka.actor.", "akka.event.", "akka.persistence.", "akka.serialization.", "akka.util.");

    /** The Akka extensions whose sockets would not belong to any node. */
    private static final Set<String> SOCKETS =
            Set.of("akka.io.Dns$", "akka.io.Tcp$", "akka.io.Udp$", "akka.io.UdpConnected$");

    private SharedAdvice() {}

    /** Returns the host whose code is running, or null if the nodes do not share an actor system. */
    private static SharedHost host() {
        return ActorHost.current() instanceof SharedHost host ? host : null;
    }

    /** Returns the node whose code is running, or null. */
    private static NodeSlot node() {
        SharedHost host = host();
        return host == null ? null : host.running();
    }

    private static boolean isGuardian(ActorCell actor) {
        return actor.self() == actor.systemImpl().guardian();
    }

    /** Returns true if a system message was redirected to the node's current actor. */
    public static boolean tryRedirect(ActorCell receiver, SystemMessage message) {
        if (message instanceof Terminate && isGuardian(receiver)) {
            beforeSystemTermination();
        }
        return host() != null && host().tryRedirect(receiver, message);
    }

    /**
     * Lets an actor handle a system message. The actors of a crashed node must all stop, so that the node's next
     * incarnation can have their names. Those that have not started never do.
     */
    public static void handleSystemMessage(ActorCell cell, SystemMessage message, Runnable handler) {
        SharedHost host = host();
        if (host == null) {
            handler.run();
            return;
        }
        if (message instanceof Create && host.isOnCrashedNode(cell)) {
            return;
        }
        try {
            handler.run();
        } catch (ProcessEnded ended) {
            // Akka takes all system messages from the mailbox at once, so it would lose the rest, such as Terminate.
            if (!host.isOnCrashedNode(cell)) {
                throw ended;
            }
        }
    }

    /** Returns the uid of a node's top-level actor that is being created, or 0 for other actors. */
    public static int uid() {
        return host() == null ? 0 : host().takeNextUid();
    }

    /** Returns the name of an anonymous actor that a node creates at top level, or null for other actors. */
    public static String anonymousName(ActorCell parent) {
        return node() != null && isGuardian(parent) ? node().nextName() : null;
    }

    /** Called after an actor is created from outside its parent. */
    public static void afterAttach(ActorRef actor) {
        if (host() != null) {
            host().adopt(actor);
            afterBackgroundWork();
        }
    }

    /** Returns the path of an ask's temporary actor. */
    public static ActorPath askPath(ActorPath original) {
        return node() == null || original.name().contains(PendingAsks.MARK)
                ? original
                : original.parent().child(node().nextAsk());
    }

    /** Called when an ask begins. */
    public static void onAsk(PromiseActorRef ask) {
        if (ActorHost.current() != null) {
            // Force the lazily numbered path now, so that recording an execution cannot change the numbering.
            ask.path();
        }
        if (node() != null) {
            host().asks.open(ask, node().process);
        }
    }

    /** Returns true if a reply goes to the network instead of directly to the ask. */
    public static boolean tryDivertReply(PromiseActorRef ask, Object message, ActorRef sender) {
        SharedHost host = host();
        Receiver remote = host == null ? null : host.asks.remoteAsk(ask, SimulatedThread.currentOwner());
        if (remote != null) {
            host.sendRemote(SimulatedThread.currentOwner(), remote, Envelope.apply(message, sender, host.system()));
        }
        return remote != null;
    }

    /** Called before an actor system is created. */
    public static void beforeSystemCreation() {
        refuseIfCalledByNode("created another actor system", "use getContext().getSystem() instead");
    }

    /** Called before an actor system terminates. */
    public static void beforeSystemTermination() {
        refuseIfCalledByNode("terminated the actor system, which it shares with the other nodes under test",
                "stop the node's actor with getContext().stop(getSelf())");
    }

    private static void refuseIfCalledByNode(String what, String remedy) {
        if (node() != null) {
            host().touched();
            throw SimulatedThread.current().refuse(what, remedy);
        }
    }

    /**
     * Stops the node of a failed top-level actor instead of terminating the actor system. Returns false if the
     * supervisor is not the guardian, or the actor belongs to no node.
     */
    public static boolean tryStopNode(ActorContext supervisor, ActorRef child) {
        return host() != null && supervisor instanceof ActorCell cell && isGuardian(cell) && host().stopNodeOf(child);
    }

    /** Creates an extension, given its classic or typed id. Akka's own extensions belong to no node. */
    public static Object createExtension(Object id, Supplier<Object> create) {
        SharedHost host = host();
        String name = id.getClass().getName();
        if (host == null) {
            return create.get();
        } else if (name.equals("akka.cluster.Cluster$")) {
            throw new NoClusterException();
        } else if (STATELESS.stream().noneMatch(name::startsWith)) {
            host.touched();
        }
        Activity creator = Activity.current();
        creator.beginExtension();
        try {
            Supplier<Object> work = SOCKETS.contains(name) ? SharedAdvice::refuseSockets : create;
            return name.startsWith("akka.") ? inBackground(work) : work.get();
        } finally {
            creator.endExtension();
        }
    }

    private static Object refuseSockets() {
        throw SimulatedThread.current().refuse(
                "used TCP, UDP or DNS, but the nodes of this scenario share one actor system",
                "create the scenario with Scenario.processes, where they are simulated");
    }

    /** Runs work that Akka does once for all nodes. */
    public static Object inBackground(Supplier<Object> work) {
        return node() == null ? work.get() : host().jvm().background().call(null, work);
    }

    /**
     * Lets new system actors start, so that they are already running when a node needs them, as in a reused system.
     * Does nothing while an extension is being created, because the actors may need that extension.
     */
    public static void afterBackgroundWork() {
        if (node() != null && !Activity.current().isCreatingExtension()) {
            host().jvm().runDeferred();
        }
    }
}

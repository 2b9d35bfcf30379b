package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import dev.heddle.api.Commands;
import dev.heddle.api.Definition;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.Port;
import java.util.List;

/** Maps the actors of an actor system to nodes, and to their names in schedules. */
abstract class NodeRegistry {
    /** The path of the user guardian, with a slash at its end. */
    static final String USER = "/user/";
    static final String CLIENTS = "/clients/";
    /** Separates the node's name from the number in the path of an ask. */
    static final String ASK = "-ask$";
    /** Follows the node's name in the name of an ask's temporary actor. */
    static final String ASKER = "/ask";
    private static final String TEMP = "/temp/";

    private final Definition definition;
    private final Commands commands;
    private final Port port;
    private SystemController controller;

    NodeRegistry(Definition definition, Port port) {
        this.definition = definition;
        commands = definition.commands();
        this.port = port;
    }

    final void controller(SystemController own) {
        controller = own;
    }

    final SystemController controller() {
        return controller;
    }

    final Port port() {
        return port;
    }

    final Definition definition() {
        return definition;
    }

    /** Returns the text of an answer to a client. */
    final String response(Object message) {
        return commands == null
                ? String.valueOf(message)
                : Hooks.call("Commands.response", () -> commands.response(message));
    }

    /** Returns the messages that the fault {@code corrupt} may replace a message with. */
    final List<Object> corruptions(Object message) {
        return Hooks.required("the scenario's corruptions", () -> definition.corruptions().apply(message));
    }

    /** Returns a new state for an actor, with the node that it belongs to. */
    abstract CellState identify(ActorCell cell);

    abstract NodeSlot slot(Node node);

    /** Returns true if several nodes share the actor system. */
    abstract boolean sharesSystem();

    /** Returns the endpoint to which the work of Akka's system actors is attributed, or null. */
    Endpoint ownerOfInternalWork() {
        return port.running();
    }

    /**
     * Returns the name in schedules for a path of an actor, an ask, a client or one of Akka's own actors.
     *
     * @param address the part of the URI before the path, such as {@code akka://shop@n1:2551}
     */
    abstract String nameOf(String address, String path);

    /** Returns the name of an ask or a client, or null for other paths. */
    static String temporaryName(String path) {
        if (path.startsWith(TEMP) && path.contains(ASK)) {
            return path.substring(TEMP.length(), path.indexOf(ASK)) + ASKER;
        }
        return path.startsWith(CLIENTS) ? path.substring(CLIENTS.length()) : null;
    }

    /** Assigns a top-level actor to the node that created it. */
    void adopt(NodeSlot creator, ActorRef created) {}

    /** Stops all actors of the node that a top-level actor belongs to. Returns false if there is no such node. */
    boolean stopNodeOf(ActorRef topLevel) {
        return false;
    }
}

package dev.heddle.akka.actor;

import akka.actor.ActorCell;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Response;

/** An actor's cell, with its endpoint in the simulation. */
public final class ActorIdentity {
    private final ActorCell cell;
    private final Endpoint endpoint;
    private final boolean application;
    /** The nesting depth of calls into the actor's code. Calls nest if an actor invokes its own cell again. */
    int depth;

    /** The operation of the client's command that the actor is handling, unless it has left the command unhandled. */
    int operation = Response.NO_OPERATION;

    /**
     * @param endpoint null for an actor that serves all nodes
     * @param application false for Akka's own actors
     */
    public ActorIdentity(ActorCell cell, Endpoint endpoint, boolean application) {
        this.cell = cell;
        this.endpoint = endpoint;
        this.application = application;
    }

    public ActorCell cell() {
        return cell;
    }

    /** Returns the actor's address in schedules, or null if the actor serves all nodes. */
    public Endpoint endpoint() {
        return endpoint;
    }

    public boolean isApplication() {
        return application;
    }

    /** Returns true for the actor that is named after its node. */
    public boolean isTop() {
        return endpoint != null && endpoint == endpoint.node().endpoint();
    }

    /**
     * Returns true if a handler has started but not finished. Between steps, such a handler is blocked or preempted.
     */
    public boolean isInHandler() {
        return depth > 0;
    }
}

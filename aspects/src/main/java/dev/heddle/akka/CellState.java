package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.dispatch.Envelope;
import dev.heddle.harness.world.Endpoint;

/** The adapter's state of an actor, stored in a field of its cell. */
public final class CellState extends Receiver {
    final ActorCell cell;
    final SystemController controller;
    /** The node that the actor belongs to, or null for Akka's own actors. */
    final NodeSlot slot;
    /** The execution in which this state was created. */
    final int epoch;
    private final Endpoint endpoint;
    private final boolean top;
    private CellState outer;
    private int depth;
    /** The saved result of {@link Infrastructure#suspend} while this actor runs. */
    private int suspended;

    /** Creates the state of one of Akka's own actors. */
    CellState(SystemController controller, ActorCell cell) {
        this.controller = controller;
        this.cell = cell;
        slot = null;
        epoch = Integer.MAX_VALUE;
        endpoint = null;
        top = false;
    }

    /** Creates the state of a node's actor. */
    CellState(SystemController controller, ActorCell cell, NodeSlot slot, Endpoint endpoint) {
        this.controller = controller;
        this.cell = cell;
        this.slot = slot;
        this.endpoint = endpoint;
        epoch = controller.epoch();
        top = endpoint == slot.node().endpoint();
    }

    @Override
    Endpoint endpoint() {
        return endpoint;
    }

    /** Returns true for the node's top-level actor. */
    boolean top() {
        return top;
    }

    /** A message to a node's address reaches the node's current incarnation. */
    @Override
    void accept(Envelope envelope) {
        CellState present = top && slot.top() != null ? slot.top() : this;
        controller.deliver(present.cell, envelope);
    }

    /** Called when the actor's code begins to run. Calls nest if an actor invokes its own cell again. */
    void enter() {
        if (depth++ == 0) {
            outer = controller.running();
            controller.running(this);
            suspended = slot == null ? 0 : controller.infrastructure().suspend();
        }
    }

    void leave() {
        if (--depth == 0) {
            if (slot != null) {
                controller.infrastructure().resume(suspended);
            }
            controller.running(outer);
            outer = null;
        }
    }

    boolean entered() {
        return depth > 0;
    }
}

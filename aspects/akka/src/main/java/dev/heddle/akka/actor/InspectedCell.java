package dev.heddle.akka.actor;

import akka.actor.ActorCell;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.jvm.heap.InspectedActor;
import dev.heddle.system.reflection.Internals;
import java.util.List;

/**
 * An actor whose state an explanation reads.
 *
 * @param incarnation the incarnation of the node in which the actor was created
 */
record InspectedCell(ActorCell cell, Endpoint endpoint, int incarnation) implements InspectedActor {
    @Override
    public String name() {
        return endpoint.name();
    }

    @Override
    public List<Object> state() {
        boolean hasCrashed = !endpoint.node().up() || endpoint.node().incarnation() != incarnation;
        if (hasCrashed || cell.actor() == null || cell.isTerminated()) {
            return List.of();
        }
        // The stack has what a classic actor has passed to "become".
        return List.of(cell.actor(), Internals.read(cell, Internals.field(ActorCell.class, "behaviorStack")));
    }

    @Override
    public boolean isReferredToBy(Object reference) {
        boolean isTyped = reference.getClass().getName().endsWith(".ActorRefAdapter");
        if (!((isTyped ? Internals.read(reference, "classicRef") : reference) instanceof ActorRef classic)) {
            return false;
        }
        // The path of an ask would be created by asking for it.
        if (classic.getClass().getName().endsWith(".PromiseActorRef")) {
            return false;
        }
        ActorPath own = cell.self().path();
        return classic.path().uid() == own.uid() && classic.path().name().equals(own.name());
    }
}

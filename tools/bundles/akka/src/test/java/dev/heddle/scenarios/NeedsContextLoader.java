package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;

/** A scenario that looks itself up through the context class loader, as {@code ConfigFactory.load()} would. */
final class NeedsContextLoader extends AbstractActor {
    static Scenario scenario() throws ClassNotFoundException {
        Class<?> found = Thread.currentThread().getContextClassLoader().loadClass(NeedsContextLoader.class.getName());
        return Scenario.of(node(
                found == NeedsContextLoader.class ? "own-class" : "other-class", n -> new NeedsContextLoader()));
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().build();
    }
}

package dev.heddle.scenarios;

import akka.actor.AbstractActor;
import akka.actor.Props;

/** An actor that runs the same line for a message and when it stops. */
public final class Stopping extends Cases {
    public Stopping() {
        addProps("counts", node -> Props.create(Counter.class, Counter::new));
    }

    private static final class Counter extends AbstractActor {
        private int count;

        private int next() {
            return ++count;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> getSender().tell(next(), getSelf())).build();
        }

        @Override
        public void preStart() {
            // A node without a second actor is never preempted.
            getContext().actorOf(Props.empty());
        }

        @Override
        public void postStop() {
            next();
        }
    }
}

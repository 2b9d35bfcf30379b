package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import akka.actor.Terminated;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Sessions that stop when idle, and lose a request that arrives at the same moment. The bug is visible only in the
 * clients' history.
 */
final class PassivatedSession {
    private static final class Sessions extends AbstractActor {
        private final Map<String, ActorRef> open = new HashMap<>();

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, request -> open.computeIfAbsent("one", this::session)
                            .forward(request, getContext()))
                    .match(Terminated.class, stopped -> open.values().remove(stopped.getActor()))
                    .build();
        }

        private ActorRef session(String name) {
            return getContext().watch(getContext().actorOf(Props.create(Session.class, Session::new)));
        }
    }

    private static final class Session extends AbstractActor {
        @Override
        public void preStart() {
            getContext().setReceiveTimeout(Duration.ofMinutes(2));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(String.class, request -> getSender().tell("done " + request, getSelf()))
                    .match(ReceiveTimeout.class, idle -> getContext().stop(getSelf()))
                    .build();
        }
    }

    Scenario sessions() {
        var sessions = node("sessions", n -> new Sessions());
        return Scenario.of(sessions)
                .clientsSend(sessions, rng -> "request " + rng.number())
                .maxCommands(6)
                .check(repliesToEachCommand(Duration.ofSeconds(30)));
    }
}

package dev.heddle.cases.verdict;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.util.concurrent.atomic.AtomicLong;

/** A service that hands out a thread-safe counter and keeps counting, to an actor on its own node or on another. */
final class SharedCounter {
    static final String REMOTE = "remote";

    private record Handle(AtomicLong count) {}

    private static final class Service extends AbstractActor {
        private final Handle handle = new Handle(new AtomicLong());
        private final ActorRef user;

        Service(ActorRef remote) {
            user = remote == null ? getContext().actorOf(Props.empty(), "user") : remote;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> {
                user.tell(handle, getSelf());
                handle.count().incrementAndGet();
            }).build();
        }
    }

    Scenario counter(Setup setup) {
        boolean remote = setup.bug(REMOTE, "the counter is sent to another node");
        var service = node("service", n -> new Service(remote ? n.ref("other") : null));
        return Scenario.of(service, node("other", n -> Props.empty())).clientsSend(service, rng -> "count");
    }
}

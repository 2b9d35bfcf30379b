package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.ReceiveTimeout;

/** An idle session stops itself, so a request that its parent forwards at that moment is lost. */
final class IdleSessions {
    static final class Session extends AbstractActor {
        private final boolean stopsItself;

        Session(boolean stopsItself) {
            this.stopsItself = stopsItself;
            getContext().setReceiveTimeout(Duration.ofSeconds(5));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(ReceiveTimeout.class, idle -> {
                getContext().getParent().tell("idle", getSelf());
                if (stopsItself) {
                    getContext().stop(getSelf());
                }
            }).matchAny(request -> getSender().tell("ok", getSelf())).build();
        }
    }

    static final class Gateway extends AbstractActorWithTimers {
        private final Props sessions;
        private ActorRef session;

        Gateway(boolean stopsItself) {
            sessions = Props.create(Session.class, () -> new Session(stopsItself));
            // Real services are never silent, so the timeout is only one of many steps.
            getTimers().startTimerAtFixedRate("poll", "poll", Duration.ofMillis(50));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("poll", poll -> {}).matchEquals("idle", idle -> {
                getSender().tell(PoisonPill.getInstance(), getSelf());
                session = null;
            }).matchAny(request -> {
                session = session == null ? getContext().actorOf(sessions) : session;
                session.forward(request, getContext());
            }).build();
        }
    }

    static Scenario scenario(Setup setup) {
        boolean stopsItself = setup.bug("stops-itself", "the session does not wait for its parent");
        Props gateway = Props.create(Gateway.class, () -> new Gateway(stopsItself));
        return Scenario.processes(1, () -> ActorSystem.create().actorOf(gateway, "gateway"))
                .clientsSend("/user/gateway", rng -> "request")
                .check(Property.repliesToEachCommand(Duration.ofSeconds(10)));
    }
}

package dev.heddle.examples.scoreboard.services;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;

/** A service sells its last seat twice, but turns all requests away while it loads its data for 20 seconds. */
final class SlowStart {
    static final class Seats extends AbstractActorWithTimers {
        private final int minimum;
        private int loadedPages;
        private int free = 1;

        Seats(int minimum) {
            this.minimum = minimum;
            getTimers().startTimerAtFixedRate("load", "page", Duration.ofSeconds(1));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("page", page -> loadedPages++).matchAny(
                    book -> getSender().tell(loadedPages >= 20 && free >= minimum ? --free : "sorry", getSelf()))
                    .build();
        }
    }

    static Scenario scenario(Setup setup) {
        int minimum = setup.bug("off-by-one", "a seat is sold although none is free") ? 0 : 1;
        Props seats = Props.create(Seats.class, () -> new Seats(minimum));
        return Scenario.processes(1, () -> ActorSystem.create().actorOf(seats, "seats"))
                .clientsSend("/user/seats", rng -> "book").maxCommands(3)
                .never("oversold", s -> s.replies(Integer.class).contains(-1));
    }
}

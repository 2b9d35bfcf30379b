package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithTimers;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** Ten nodes with frequent timers. Only one of them answers, and only shortly before the deadline. */
final class LateLeader {
    private static final class Server extends AbstractActorWithTimers {
        private boolean leads;

        Server(boolean elected) {
            getTimers().startTimerWithFixedDelay("tick", "tick", Duration.ofMillis(50));
            if (elected) {
                getTimers().startSingleTimer("elected", "elected", Duration.ofMillis(9_950));
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("elected", elected -> leads = true)
                    .matchEquals("request", request -> leads, request -> getSender().tell("done", getSelf()))
                    .matchAny(ignored -> {})
                    .build();
        }
    }

    Scenario servers() {
        return Scenario.of(Scenario.nodes(10, i -> node("n" + i, n -> new Server(i == 5))))
                .clientsSend(rng -> "request")
                .check(repliesAgain(Duration.ofSeconds(10), rng -> "request"));
    }
}

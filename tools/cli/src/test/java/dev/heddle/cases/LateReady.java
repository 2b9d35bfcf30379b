package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithTimers;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import java.time.Duration;

/** A store with a busy idle timer that refuses commands until it is elected, and answers wrongly from then on. */
final class LateReady {
    private static final class Store extends AbstractActorWithTimers {
        private boolean elected;

        Store(Duration election, Duration flush) {
            getTimers().startTimerWithFixedDelay("flush", "flush", flush);
            getTimers().startSingleTimer("elected", "elected", election);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("flush", flush -> {})
                    .matchEquals("elected", election -> elected = true)
                    .matchAny(command -> getSender().tell(elected ? "wrong" : "not ready", getSelf()))
                    .build();
        }
    }

    Scenario busy() {
        return Scenario.of(node("n1", n -> new Store(Duration.ofSeconds(60), Duration.ofMillis(10))))
                .runsFor(Duration.ofSeconds(90))
                .clientsSend(rng -> "write")
                .maxCommands(1)
                .never("wrong-answer", s -> s.replies(String.class).contains("wrong"));
    }

    private static Scenario electedAfter(Duration election) {
        var store = node("n1", n -> new Store(election, Duration.ofMillis(200)));
        return Scenario.of(store).clientsSend(rng -> "write").readyWhen(s -> s.of(store).elected);
    }

    Scenario patient() {
        return electedAfter(Duration.ofMinutes(3))
                .never("refused", s -> s.replies(String.class).contains("not ready"));
    }

    Scenario unanswered() {
        return electedAfter(Duration.ofMinutes(3)).always("silent", s -> s.replies(String.class).isEmpty());
    }

    Scenario hopeless() {
        return electedAfter(Duration.ofHours(1)).always("anything", s -> true);
    }

    Scenario timed() {
        return patient().runsFor(Duration.ofMinutes(2));
    }

    /** A server that never listens. */
    public static final class DeafServer {
        public static void main(String[] arguments) throws InterruptedException {
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    Scenario deafServer() {
        Program server = Program.inJars(DeafServer.class.getName(), "target/test-classes");
        return Scenario.processes(Scenario.server("s", server)).readyWhen(s -> true);
    }
}

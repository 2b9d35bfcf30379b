package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A store that needs 20 seconds to show a write. Each seeded bug gives one property less time than that. */
final class SlowStore {
    static final List<String> HASTY = List.of("visible", "no-progress", "acknowledged-commands-survive");

    private static final class Store extends AbstractActorWithTimers {
        private final List<ActorRef> waiting = new ArrayList<>();
        private boolean visible;

        Store() {
            getTimers().startSingleTimer("flush", "flush", Duration.ofSeconds(20));
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("flush", flush -> {
                visible = true;
                waiting.forEach(client -> client.tell("flushed", getSelf()));
            }).matchEquals("read", read -> getSender().tell(visible, getSelf())).matchAny(write -> {
                if (visible || write.equals("write")) {
                    getSender().tell("accepted", getSelf());
                } else {
                    waiting.add(getSender());
                }
            }).build();
        }
    }

    Scenario store(Setup setup) {
        List<Duration> deadlines = HASTY.stream()
                .map(id -> Duration.ofSeconds(setup.bug(id, "has too little time") ? 2 : 30))
                .toList();
        var store = node("n1", n -> new Store());
        return Scenario.of(store)
                .clientsSend(rng -> "write", rng -> "sync")
                .eventually("visible", deadlines.get(0), s -> s.of(store).visible)
                .check(repliesToEachCommand(deadlines.get(1)))
                .check(acknowledgedCommandsSurvive(deadlines.get(2),
                        (command, answer, client) -> new ReadBack("read", Boolean.TRUE::equals)))
                .eventually("patient", Duration.ofMinutes(2), s -> true);
    }
}

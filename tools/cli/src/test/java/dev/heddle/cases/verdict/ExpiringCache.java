package dev.heddle.cases.verdict;

import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActorWithTimers;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** A store that keeps words only until it has been idle for ten seconds. A query right after a write sees no loss. */
final class ExpiringCache {
    private static final class Cache extends AbstractActorWithTimers {
        private final Set<String> words = new TreeSet<>();

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("expire", idle -> words.clear()).match(String.class, word -> {
                getSender().tell(word.equals("list") ? words.toString() : words.add(word), getSelf());
                getTimers().startSingleTimer("expire", "expire", Duration.ofSeconds(10));
            }).build();
        }
    }

    Scenario cache() {
        return Scenario.of(node("n1", n -> new Cache()))
                .clientsSend(rng -> "apple")
                .check(acknowledgedCommandsSurvive(Duration.ofSeconds(30),
                        (command, answer, client) -> new ReadBack("list", "[apple]"::equals)));
    }
}

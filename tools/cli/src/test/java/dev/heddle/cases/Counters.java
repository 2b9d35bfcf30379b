package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.Status;
import dev.heddle.api.Scenario;

/** A counter in a shop, which ignores the commands that it does not know. */
class Counters {
    private static final class Clerk extends AbstractActor {
        private int stock = 1;
        private int questions;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("buy tea 1", buy -> stock--)
                    .matchEquals("count", count -> getSender().tell(stock, getSelf()))
                    .matchEquals("ask", ask -> replyTheFifthTime("yes"))
                    .matchEquals("return", back -> replyTheFifthTime(new Status.Failure(new Exception("too many"))))
                    .matchEquals("search", search -> getSelf().forward(questions++ == 0 ? 0 : 100_000, getContext()))
                    .matchEquals(0, done -> getSender().tell("found", getSelf()))
                    .match(Integer.class, shelves -> getSelf().forward(shelves - 1, getContext()))
                    .matchAny(other -> {})
                    .build();
        }

        private void replyTheFifthTime(Object reply) {
            questions++;
            if (questions == 5) {
                getSender().tell(reply, getSelf());
            }
        }
    }

    private static Scenario sending(String... commands) {
        var shop = node("shop", n -> new Clerk());
        return Scenario.of(shop).clientsSend(shop, rng -> commands[rng.between(0, commands.length - 1)])
                .always("in-stock", s -> s.of(shop).stock >= 0);
    }

    Scenario oversells() {
        return sending("buy tea 1", "look");
    }

    Scenario tagged() {
        return sending("buy tea 1", "wave #friend");
    }

    Scenario listed() {
        var shop = node("shop", n -> new Clerk());
        return Scenario.of(shop).commandsInOrder(shop, client -> "buy tea 1", client -> "count");
    }

    Scenario seldomReplies() {
        return sending("ask");
    }

    Scenario busy() {
        return sending("search");
    }

    Scenario mostlyOneWay() {
        return sending("look", "wave", "return", "count");
    }
}

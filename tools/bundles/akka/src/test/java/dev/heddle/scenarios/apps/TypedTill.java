package dev.heddle.scenarios.apps;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.akka.Actors;
import dev.heddle.api.akka.NodeContext;

/** A typed till that sums payments and reports to a typed book. Clients address only the till. */
public final class TypedTill {
    record Pay(int amount, ActorRef<String> customer) {}

    /** The running total, sent to the book. */
    record Entry(int total) {}

    static Scenario till() {
        return Scenario.of(node("till", TypedTill::till), node("book", node -> Behaviors.ignore()))
                .commands(new Paying());
    }

    private static Behavior<Pay> till(NodeContext node) {
        return Behaviors.setup(context -> {
            int[] total = new int[1];
            return Behaviors.receive(Pay.class).onMessage(Pay.class, pay -> {
                total[0] += pay.amount();
                node.<Entry>typedRef("book").tell(new Entry(total[0]));
                pay.customer().tell("total " + total[0]);
                return Behaviors.same();
            }).build();
        });
    }

    private static final class Paying implements Commands {
        @Override
        public String next(RandomSource rng) {
            return "pay " + (rng.number());
        }

        @Override
        public Object message(String text, Client client) {
            return new Pay(Integer.parseInt(text.substring("pay ".length())), Actors.typedRef(client));
        }

        @Override
        public boolean addresses(String node) {
            return node.equals("till");
        }

        @Override
        public String probe(int count) {
            return "pay 1";
        }
    }
}

package dev.heddle.scenarios;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Commands;
import dev.heddle.api.NodeContext;
import dev.heddle.api.Scenario;
import dev.heddle.harness.random.Rng;

/** A typed till that sums payments and reports to a typed book. Clients address only the till. */
public final class TypedTill {
    record Pay(int amount, ActorRef<String> customer) {}

    /** The running total, sent to the book. */
    record Entry(int total) {}

    static Scenario till() {
        return Scenario.of(Scenario.node("till", TypedTill::till), Scenario.node("book", node -> Behaviors.ignore()))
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
        public String next(int count, Rng rng) {
            return "pay " + (count + 1);
        }

        @Override
        public Object message(String text, akka.actor.ActorRef client) {
            return new Pay(Integer.parseInt(text.substring("pay ".length())), Adapter.toTyped(client));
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

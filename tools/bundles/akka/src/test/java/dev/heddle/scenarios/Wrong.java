package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.ActorSpec;
import java.util.ArrayList;
import java.util.List;

/** Scenarios that misuse the API, selected by the option {@code case}. */
final class Wrong {
    private static final class Counter extends AbstractActor {
        private int count;

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(any -> count++).build();
        }
    }

    /** Cannot be parsed from text, because its field is a function. */
    private record Callback(Runnable run) {}

    Scenario wrong(Setup setup) {
        ActorSpec<Counter, Counter> counter = node("counter", n -> new Counter());
        ActorSpec<Counter, Counter> other = node("other", n -> new Counter());
        Scenario scenario = Scenario.of(counter).clientsSend(counter, rng -> "go");
        return switch (setup.option("case", "", "the mistake")) {
            case "no node" -> Scenario.of();
            case "two nodes of one name" -> Scenario.of(counter, node("counter", n -> new Counter()));
            case "commands for an unknown node" -> scenario.clientsSend(other, rng -> "go");
            case "a command that cannot be read back" ->
                Scenario.of(counter).clientsSend(counter, rng -> new Callback(() -> {}));
            case "a command without fields of its own" ->
                Scenario.of(counter).clientsSend(counter, rng -> new Object());
            case "a command that throws" -> Scenario.of(counter).clientsSend(counter, rng -> {
                throw new IllegalStateException("out of numbers");
            });
            case "a command that is null" -> Scenario.of(counter).clientsSend(counter, rng -> null);
            case "a service without an interface" -> {
                Scenario.fake(ArrayList.class, ArrayList::new);
                yield scenario;
            }
            case "a property that throws" -> scenario.always("small", s -> List.of(1).get(s.of(counter).count) == 1);
            case "two properties of one name" -> scenario.always("small", s -> true).never("small", s -> false);
            case "a property of an unknown node" -> scenario.always("small", s -> s.of(other).count < 5);
            case "a field that does not exist" -> scenario.always("small", s -> s.<Integer>field(counter, "cuont") < 5);
            case "a reference to an unknown node" -> Scenario.of(node("counter", n -> {
                n.ref("countr");
                return new Counter();
            }));
            case "a node that is no actor" -> Scenario.of(node("counter", n -> "counter"));
            default -> null;
        };
    }
}

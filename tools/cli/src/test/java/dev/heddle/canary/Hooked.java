package dev.heddle.canary;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.Props;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.system.Invariants;
import java.util.Set;

/** Two nodes that respond to commands. The option {@code in} is a comma-separated list of the hooks that throw. */
final class Hooked {
    private String in = "";

    Scenario hooked(Setup setup) {
        in = setup.option("in", "HOOK,...", "what throws (default: nothing)", "");
        trip("define");
        return Scenario.of(
                node("a", this::props).state(Object.class, this::view),
                node("b", this::props).state(Object.class, this::view))
                .asynchronous()
                .messageText(message -> {
                    trip("messageText");
                    return String.valueOf(message);
                })
                .check(Invariants.properties(new Looks()))
                .commands(new Told())
                .config(in.equals("system") ? "akka.actor.guardian-supervisor-strategy = no.such.Strategy" : "");
    }

    private void trip(String place) {
        if (Set.of(in.split(",")).contains(place)) {
            throw new IllegalStateException("tripped over " + place);
        }
    }

    private Props props(NodeContext node) {
        trip("props");
        return in.equals("null-props") ? null : Props.create(Answering.class, () -> new Answering(in));
    }

    private String view(Object actor) {
        trip("view");
        return "fine";
    }

    private final class Told implements Commands {
        @Override
        public String next(RandomSource rng) {
            trip("next");
            return "go";
        }

        @Override
        public Object message(String text, Client client) {
            trip("message");
            return text;
        }

        @Override
        public String response(Object message) {
            trip("response");
            return String.valueOf(message);
        }
    }

    /** Reads the state and never reports a violation. */
    private final class Looks implements Invariant {
        @Override
        public String id() {
            return "looks";
        }

        @Override
        public Monitor newMonitor() {
            trip("newMonitor");
            return (cluster, acted) -> {
                trip("afterStep");
                if (acted >= 0) {
                    cluster.view(acted);
                }
                return null;
            };
        }
    }

    private static final class Answering extends AbstractActor {
        private final String in;

        private Answering(String in) {
            this.in = in;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> {
                getSelf().tell("note", getSelf());
                getSender().tell("done", getSelf());
                if (in.startsWith("stack") && message.equals("note")) {
                    getSender().tell(deeper(0), getSelf());
                } else if (in.equals("memory")) {
                    getSender().tell(new long[Integer.MAX_VALUE], getSelf());
                }
            }).build();
        }

        private static int deeper(int depth) {
            return 1 + deeper(depth + 1);
        }
    }
}

package dev.heddle.scenarios;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.ActorKilledException;
import akka.actor.ActorRef;
import akka.actor.Kill;
import akka.actor.OneForOneStrategy;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.SupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Client;
import dev.heddle.api.Commands;
import dev.heddle.api.RandomSource;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.Invariants;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import scala.PartialFunction;
import scala.runtime.BoxedUnit;

/** A node that misbehaves in one way ({@code --target-option action=}) at one location ({@code place=}). */
public final class Hostile {
    private String place = "";
    private Misbehavior action = Misbehavior.NOTHING;

    Scenario hostile(Setup setup) {
        place = Objects.requireNonNullElse(setup.option("place", "", "the location of the misbehavior"), "");
        String chosen = Objects.requireNonNullElse(setup.option("action", "", "the misbehavior"), "nothing");
        action = Misbehavior.valueOf(chosen.toUpperCase(java.util.Locale.ROOT));
        at("define");
        return Scenario.of(node("n", this::props).state(Object.class, this::view))
                .messageText(place.equals("messageText") ? this::text : null)
                .commands(new Hooks())
                .check(Invariants.properties(new Watching()))
                // A loop counts as endless after a minute, which has to pass wherever the recovery phase begins.
                .recoversWithin(Duration.ofSeconds(action == Misbehavior.LOOP ? 70 : 1), 1);
    }

    private void at(String here) {
        if (place.equals(here)) {
            action.run();
            if (action == Misbehavior.LOOP) {
                // The test has ended and released this thread, which must not loop again.
                action = Misbehavior.NOTHING;
            }
        }
    }

    private Props props(NodeContext node) {
        at("props");
        return place.startsWith("typed ")
                ? Adapter.props(() -> Behaviors.setup(this::typed))
                : Props.create(Parent.class, () -> new Parent(this));
    }

    private NodeView view(Object actor) {
        at("view");
        return fields -> {
            at("fields");
            fields.accept("value", place.startsWith("value ") ? new Value(this) : "plain");
        };
    }

    private String text(Object message) {
        at("messageText");
        return String.valueOf(message);
    }

    /** Starts, kills and stops a child, so that each of its callbacks runs. */
    private static final class Parent extends AbstractActor {
        private final Hostile hostile;
        private final ActorRef child;

        Parent(Hostile hostile) {
            this.hostile = hostile;
            child = getContext().actorOf(Props.create(Child.class, () -> new Child(hostile)), "child");
        }

        @Override
        public SupervisorStrategy supervisorStrategy() {
            return new OneForOneStrategy(false, akka.japi.pf.DeciderBuilder
                    .match(ActorKilledException.class, killed -> {
                        hostile.at("decider");
                        return (SupervisorStrategy.Directive) SupervisorStrategy.restart();
                    })
                    .matchAny(thrown -> (SupervisorStrategy.Directive) SupervisorStrategy.stop())
                    .build());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("go", go -> {
                child.tell(new Value(hostile), getSelf());
                child.tell("unknown", getSelf());
                child.tell(Kill.getInstance(), getSelf());
                child.tell("again", getSelf());
                child.tell(PoisonPill.getInstance(), getSelf());
            }).matchAny(answer -> {}).build();
        }
    }

    private static final class Child extends AbstractActor {
        private final Hostile hostile;

        Child(Hostile hostile) {
            this.hostile = hostile;
            hostile.at("constructor");
        }

        @Override
        public void preStart() {
            hostile.at("preStart");
        }

        @Override
        public void postStop() {
            hostile.at("postStop");
        }

        @Override
        public void preRestart(Throwable reason, Optional<Object> message) {
            hostile.at("preRestart");
        }

        @Override
        public void postRestart(Throwable reason) {
            hostile.at("postRestart");
        }

        @Override
        public void unhandled(Object message) {
            hostile.at("unhandled");
        }

        @Override
        public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
            hostile.at("aroundReceive");
            super.aroundReceive(receive, message);
        }

        @Override
        public Receive createReceive() {
            hostile.at("createReceive");
            return receiveBuilder().match(Value.class, value -> {
                hostile.at("receive");
                if (hostile.place.startsWith("thrown ")) {
                    throw new Thrown(hostile);
                }
                getContext().getDispatcher().execute(() -> hostile.at("task"));
                getContext().getSystem().scheduler().scheduleOnce(
                        Duration.ofMillis(1), () -> hostile.at("timer"), getContext().getDispatcher());
                getSender().tell("done", getSelf());
            }).matchEquals("again", again -> getSender().tell(again, getSelf())).build();
        }
    }

    private Behavior<Object> typed(ActorContext<Object> context) {
        at("typed setup");
        akka.actor.typed.ActorRef<Integer> adapter = context.messageAdapter(Integer.class, number -> {
            at("typed adapter");
            return "adapted " + number;
        });
        context.scheduleOnce(Duration.ofMillis(1), context.getSelf(), "late");
        return Behaviors.supervise(Behaviors.receive(Object.class)
                .onMessageEquals("go", () -> {
                    at("typed message");
                    if (place.equals("typed restart")) {
                        throw new IllegalArgumentException("restarts");
                    }
                    adapter.tell(1);
                    return Behaviors.same();
                })
                .onMessageEquals("late", () -> {
                    at("typed timer");
                    return Behaviors.stopped(() -> at("typed stopped"));
                })
                .onSignal(PreRestart.class, signal -> {
                    at("typed restart");
                    return Behaviors.same();
                })
                .onSignal(PostStop.class, signal -> {
                    at("typed stop");
                    return Behaviors.same();
                })
                .build())
                .onFailure(IllegalArgumentException.class, akka.actor.typed.SupervisorStrategy.restart());
    }

    /** A value used both as a message and in the node's state. */
    private record Value(Hostile hostile) implements Comparable<Value> {
        @Override
        public String toString() {
            hostile.at("value toString");
            return hostile.action.text(hostile.place.equals("value toString"), "value");
        }

        @Override
        public int hashCode() {
            hostile.at("value hashCode");
            return 1;
        }

        @Override
        public boolean equals(Object other) {
            hostile.at("value equals");
            return other instanceof Value;
        }

        @Override
        public int compareTo(Value other) {
            hostile.at("value compareTo");
            return 0;
        }
    }

    private static final class Thrown extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Hostile hostile;

        Thrown(Hostile hostile) {
            super("thrown");
            this.hostile = hostile;
        }

        @Override
        public String getMessage() {
            hostile.at("thrown getMessage");
            return hostile.action.text(hostile.place.equals("thrown getMessage"), "message");
        }

        @Override
        public String toString() {
            hostile.at("thrown toString");
            return hostile.action.text(hostile.place.equals("thrown toString"), super.toString());
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            hostile.at("thrown getStackTrace");
            return hostile.action == Misbehavior.NULL && hostile.place.equals("thrown getStackTrace")
                    ? null
                    : super.getStackTrace();
        }

        @Override
        public synchronized Throwable getCause() {
            hostile.at("thrown getCause");
            return hostile.place.equals("thrown getCause") ? this : null;
        }
    }

    private final class Hooks implements Commands {
        @Override
        public String next(RandomSource rng) {
            at("next");
            return (rng.number() - 1) == 0 ? "go" : null;
        }

        @Override
        public Object message(String text, Client client) {
            at("message");
            return text;
        }

        @Override
        public String operation(String text) {
            at("operation");
            return null;
        }

        @Override
        public String probe(int count) {
            at("probe");
            return null;
        }

        @Override
        public boolean addresses(String node) {
            at("addresses");
            return true;
        }
    }

    /** Reads the state. If the misbehavior is in a message or the state, fails at the end so that both are rendered. */
    private final class Watching implements Invariant {
        @Override
        public String id() {
            at("id");
            return "watching";
        }

        @Override
        public Monitor newMonitor() {
            at("newMonitor");
            return new Monitor() {
                @Override
                public Violation afterStep(dev.heddle.harness.invariant.Cluster cluster, int acted) {
                    at("afterStep");
                    if (acted >= 0 && cluster.view(acted) != null) {
                        cluster.view(acted).fields((name, value) -> {});
                    }
                    return null;
                }

                @Override
                public boolean awaits(dev.heddle.harness.invariant.Cluster cluster) {
                    at("awaits");
                    return place.equals("probe") || action == Misbehavior.LOOP;
                }

                @Override
                public Violation atEnd(dev.heddle.harness.invariant.Cluster cluster, boolean afterRecovery) {
                    at("atEnd");
                    return place.startsWith("value ") || place.equals("messageText")
                            ? Violation.of("watching", List.of("n"), "always")
                            : null;
                }
            };
        }
    }
}

package dev.heddle.scenarios.apps;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Cancellable;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import akka.stream.OverflowStrategy;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** Scenarios that lose a command or a file. */
public final class Losses {
    private Losses() {}

    record Order(int number) {}

    /** An actor that never answers its client. Each command names the way in which it gets lost. */
    static class Desk extends AbstractActorWithStash {
        Cancellable alarm;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("keep", command -> stash())
                    .matchEquals("release", command -> {
                        unstashAll();
                        getContext().become(receiveBuilder().matchEquals("keep", kept -> clerk())
                                .matchAny(other -> stash()).build());
                    })
                    .matchEquals("keep-longer", command -> stash())
                    .match(Integer.class, number -> getContext().getSystem().scheduler().scheduleOnce(
                            Duration.ofSeconds(2), getSender(), new Order(number), getContext().getDispatcher(),
                            getSelf()))
                    .matchEquals("keep-typed",
                            command -> Adapter.spawn(getContext(), keeper(), "keeper").tell(new Order(7)))
                    .matchEquals("dismiss", command -> {
                        ActorRef clerk = clerk();
                        clerk.tell(PoisonPill.getInstance(), getSelf());
                        clerk.tell(new Order(7), getSelf());
                    })
                    .matchEquals("close", command -> {
                        clerk();
                        getContext().stop(getSelf());
                    })
                    .matchEquals("watch", command -> getContext().watch(clerk()))
                    .matchEquals("plan", command -> alarm = getContext().getSystem().scheduler()
                            .scheduleOnce(Duration.ofHours(1), () -> {}, getContext().getDispatcher()))
                    .matchEquals("become", command -> getContext().become(receiveBuilder().build()))
                    .matchEquals("ask", command -> Patterns.ask(clerk(), new Order(7), Duration.ofSeconds(1)))
                    .matchEquals("flood", command -> Source.range(1, 3).buffer(1, OverflowStrategy.dropHead())
                            .runWith(Sink.never(), getContext().getSystem()))
                    .match(Order.class, order -> getSender().tell(new Order(8), getSelf()))
                    .build();
        }

        private ActorRef clerk() {
            return getContext().actorOf(Props.create(Desk.class, Desk::new), "clerk");
        }
    }

    /** An actor whose asks time out before a desk replies. */
    static class Caller extends AbstractActor {
        private final ActorRef desk;

        Caller(ActorRef desk) {
            this.desk = desk;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> Patterns.ask(desk, 9, Duration.ofSeconds(1))).build();
        }
    }

    /** An actor whose work takes longer than its configured timeout. */
    static class Session extends AbstractActorWithTimers {
        boolean expired;

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("open", command -> {
                        getTimers().startSingleTimer("work", "close", Duration.ofSeconds(4));
                        getContext().setReceiveTimeout(
                                getContext().getSystem().settings().config().getDuration("session.patience"));
                    })
                    .matchEquals("close", command -> getContext().cancelReceiveTimeout())
                    .match(ReceiveTimeout.class, timeout -> expired = true)
                    .build();
        }
    }

    private static Behavior<Order> keeper() {
        return Behaviors.withStash(1, stash -> Behaviors.receiveMessage(order -> {
            stash.stash(order);
            return Behaviors.same();
        }));
    }

    public static Scenario desk() {
        var desk = node("desk", n -> new Desk());
        List<String> commands = List.of("keep", "keep-typed", "keep-longer", "release", "dismiss", "close", "ask",
                "flood", "unknown", "watch", "become", "plan");
        return Scenario.of(desk).clientsSend(desk, rng -> commands.get(rng.between(0, commands.size() - 1)))
                .check(Property.repliesToEachCommand(Duration.ofSeconds(5)));
    }

    public static Scenario caller() {
        var caller = node("caller", n -> new Caller(n.ref("desk")));
        return Scenario.of(node("desk", n -> new Desk()), caller).clientsSend(caller, rng -> "ask")
                .check(Property.repliesToEachCommand(Duration.ofSeconds(5)));
    }

    public static Scenario session() {
        var session = node("session", n -> new Session());
        return Scenario.of(session).config("session.patience = 2s")
                .clientsSend(session, rng -> "open")
                .never("expired", s -> s.of(session).expired);
    }

    /** Returns a server that does not force its files to the disk, and relies on them after a restart. */
    public static Scenario file() {
        var starts = Scenario.fake(IntSupplier.class, () -> new AtomicInteger()::getAndIncrement);
        return Scenario.processes(Scenario.process("server", arguments -> {
            Path directory = Files.createDirectories(Path.of("/var/lib/counter"));
            boolean first = starts.client().getAsInt() == 0;
            // A power loss spares some writes, but hardly all of these.
            for (int i = 0; i < 8; i++) {
                Path file = directory.resolve("value" + i);
                Integer.parseInt(Files.readString(first ? Files.writeString(file, "1") : file));
            }
            Thread.sleep(60_000);
        })).uses(starts).tolerates(Fault.CRASH, Fault.STORAGE, Fault.OUTAGE)
                .sometimes("started", s -> true);
    }

    /** An actor that sets its timer for a command, but not after a restart. */
    static final class Reminder extends AbstractActorWithTimers {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("set", any -> getTimers().startSingleTimer("ring", "ring", Duration.ofMinutes(1)))
                    .matchEquals("check", any -> {
                        if (!getTimers().isTimerActive("ring")) {
                            throw new IllegalStateException("no reminder");
                        }
                    }).build();
        }
    }

    public static Scenario reminder() {
        var reminder = node("reminder", n -> new Reminder());
        return Scenario.of(reminder).clientsSend(reminder, rng -> rng.oneOf("set", "check")).tolerates(Fault.CRASH);
    }

    public static Scenario database() {
        return Scenario.processes(Scenario.process("server", arguments -> {
            Thread.sleep(2_000);
            new Socket("localhost", 5432).close();
        }));
    }
}

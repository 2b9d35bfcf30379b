package dev.heddle.scenarios.apps;

import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.Props;
import akka.persistence.AbstractPersistentActor;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.experimental.Disk;
import java.io.UncheckedIOException;
import java.time.Duration;

/** Top-level actors that stop, because of a fault or by their own choice. */
public final class Stoppers {
    /** Stops if its disk fails. */
    static final class Writer extends AbstractActor {
        private final Disk disk;

        Writer(Disk disk) {
            this.disk = disk;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(this::write).build();
        }

        private void write(Object command) {
            try {
                disk.write(command);
                getSender().tell("ok", getSelf());
            } catch (UncheckedIOException failure) {
                getContext().stop(getSelf());
            }
        }
    }

    /** Akka stops this actor if its journal fails. */
    static final class Persister extends AbstractPersistentActor {
        @Override
        public String persistenceId() {
            return "persister";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(event -> {}).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("put", command -> persist(command, event -> getSender().tell("ok", getSelf())))
                    .build();
        }
    }

    /** Stops at its first command, but only in its first incarnation. */
    static final class Quitter extends AbstractActor {
        private final boolean quits;

        Quitter(Disk disk) {
            quits = disk.records().isEmpty();
            disk.write("started");
            disk.sync();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> {
                if (quits) {
                    getContext().stop(getSelf());
                } else {
                    getSender().tell("ok", getSelf());
                }
            }).build();
        }
    }

    private Stoppers() {}

    static Scenario scenario(Setup setup) {
        String actor = setup.option("actor", "", "the actor", "writer");
        NodeSpec.Actor<?> server = switch (actor) {
            case "writer" -> node("server", n -> new Writer(n.disk()));
            case "persister" -> node("server", n -> Props.create(Persister.class, Persister::new));
            default -> node("server", n -> new Quitter(n.disk()));
        };
        return Scenario.of(server).config("akka.persistence.journal.plugin = absent-journal")
                .clientsSend(rng -> "put").check(repliesAgain(Duration.ofSeconds(60), rng -> "put"));
    }
}

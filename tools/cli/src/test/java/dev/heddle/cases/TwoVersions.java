package dev.heddle.cases;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.persistence.AbstractPersistentActor;
import akka.serialization.SerializerWithStringManifest;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.Actors;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;

/** After kamon-io/Kamon 935: a new release changes a format, and cannot read the bytes of the old release. */
public final class TwoVersions {
    /** The directory into which the test compiles the old release. */
    public static final String OLD_RELEASE = "target/old-release";

    private TwoVersions() {}

    record Quote(int number) {}

    record Inquiry(int number, ActorRef replyTo) {}

    public static final class QuoteSerializer extends SerializerWithStringManifest {
        @Override
        public int identifier() {
            return 7001;
        }

        @Override
        public String manifest(Object message) {
            return "quote";
        }

        @Override
        public byte[] toBinary(Object message) {
            return QuoteRelease.write(((Quote) message).number());
        }

        @Override
        public Object fromBinary(byte[] bytes, String manifest) {
            return new Quote(QuoteRelease.read(bytes));
        }
    }

    static final class Desk extends AbstractActor {
        private final String peer;

        Desk(String peer) {
            this.peer = "akka://shop@" + peer + ":2551/user/desk";
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Inquiry.class,
                            asked -> getContext().actorSelection(peer).tell(new Quote(asked.number()), asked.replyTo()))
                    .match(Quote.class, quote -> getSender().tell(quote, getSelf()))
                    .build();
        }
    }

    static final class Archive extends AbstractPersistentActor {
        @Override
        public String persistenceId() {
            return "archive";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(event -> {}).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Quote.class, quote -> persist(quote,
                    stored -> getSender().tell(QuoteRelease.receipt(stored.number()), getSelf()))).build();
        }
    }

    /** Starts a desk if the arguments name its peer, and otherwise the archive. */
    public static void main(String[] arguments) {
        var system = ActorSystem.create("shop", ConfigFactory.parseString("""
                akka.actor.serializers.quote = "dev.heddle.cases.TwoVersions$QuoteSerializer"
                akka.actor.serialization-bindings { "dev.heddle.cases.TwoVersions$Quote" = quote }
                akka.remote.artery.canonical.port = 2551
                akka.persistence.journal.plugin = akka.persistence.journal.inmem
                akka.persistence.journal.inmem.test-serialization = on
                """).withFallback(ConfigFactory.load()));
        if (arguments.length == 0) {
            system.actorOf(Props.create(Archive.class, Archive::new), "archive");
        } else {
            Cluster.get(system).registerOnMemberUp(
                    () -> system.actorOf(Props.create(Desk.class, () -> new Desk(arguments[0])), "desk"));
        }
    }

    private static String strict(Setup setup) {
        return String.valueOf(setup.bug("strict", "the new release cannot read the old format"));
    }

    private static Program old() {
        return Program.inJars(TwoVersions.class.getName(), OLD_RELEASE).beforeScenarioClassPath();
    }

    static ProcessScenario wire(Setup setup) {
        String strict = strict(setup);
        return Scenario.processes(Scenario.process("a", TwoVersions::main, "b").property("strict", strict),
                Scenario.process("b", TwoVersions::main, "a").property("strict", strict))
                .upgradesFrom(old())
                .config("akka.actor.provider = cluster")
                .config("akka.cluster.seed-nodes = [\"akka://shop@a:2551\", \"akka://shop@b:2551\"]")
                .readyWhen(s -> s.all(Desk.class).size() == 2)
                .clientsAsk("/user/desk", (rng, client) -> new Inquiry(rng.between(1, 99), Actors.ref(client)))
                .always("only-quotes", s -> s.replies(Object.class).stream().allMatch(Quote.class::isInstance))
                .check(Actors.reunites(Duration.ofMinutes(1)));
    }

    static ProcessScenario journal(Setup setup) {
        return Scenario
                .processes(Scenario.process("a", TwoVersions::main).property("strict", strict(setup))
                        .upgradesFrom(old()))
                .clientsSend("/user/archive", rng -> new Quote(rng.between(1, 99)));
    }

    static ProcessScenario keptObjects(Setup setup) {
        return journal(setup).config("akka.persistence.journal.inmem.test-serialization = off");
    }

    static ProcessScenario readsActor(Setup setup) {
        return journal(setup).never("full", s -> s.all(Archive.class).stream().anyMatch(a -> a.lastSequenceNr() > 999));
    }

    static ProcessScenario readsChangedAnswer(Setup setup) {
        return journal(setup).never("full", s -> s.replies(QuoteRelease.Receipt.class).size() > 999);
    }

    static ProcessScenario sendsChangedCommand(Setup setup) {
        return journal(setup).clientsSend("/user/archive", rng -> QuoteRelease.receipt(1));
    }

    /** A server that only listens. */
    public static final class Bystander {
        public static void main(String[] arguments) throws IOException {
            new ServerSocket(7000).accept();
        }
    }

    static ProcessScenario besideServer(Setup setup) {
        return wire(setup).check(Actors.majoritySurvives())
                .uses(Scenario.server("s", Program.inJars(Bystander.class.getName(), "target/test-classes")));
    }
}

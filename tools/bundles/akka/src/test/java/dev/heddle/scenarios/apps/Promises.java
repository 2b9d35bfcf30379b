package dev.heddle.scenarios.apps;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Property.acknowledgedCommandsSurvive;
import static dev.heddle.api.Property.linearizable;
import static dev.heddle.api.Property.noDeadLetters;
import static dev.heddle.api.Property.noLeaks;
import static dev.heddle.api.Property.noUnhandledMessages;
import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.Property.repliesAreDurable;
import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.Property.stateSurvivesRestart;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.akka.Actors.node;
import static dev.heddle.api.akka.Actors.reunites;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.Status;
import akka.cluster.singleton.ClusterSingletonManager;
import akka.cluster.singleton.ClusterSingletonManagerSettings;
import akka.pattern.StatusReply;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.state.javadsl.CommandHandler;
import akka.persistence.typed.state.javadsl.DurableStateBehavior;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.ActorScenario;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Systems that obviously break, or keep, the promises of the ready-made properties. */
public final class Promises {
    private static final Duration SOON = Duration.ofSeconds(10);

    /** The actor of each node, which does one thing with each command. */
    static final class Server extends AbstractActor {
        private final BiConsumer<AbstractActor.ActorContext, Object> reaction;

        Server(BiConsumer<AbstractActor.ActorContext, Object> reaction) {
            this.reaction = reaction;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(command -> reaction.accept(getContext(), command)).build();
        }
    }

    /** Answers before it persists, and forgets its events when it recovers. */
    static final class Careless extends AbstractPersistentActor {
        private int count;

        @Override
        public String persistenceId() {
            return "careless";
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(event -> {}).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("put", command -> {
                getSender().tell("ok", getSelf());
                persist(command, event -> count++);
            }).build();
        }
    }

    static final class Profile extends DurableStateBehavior<String, String> {
        Profile() {
            super(PersistenceId.ofUniqueId("ann"));
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public CommandHandler<String, String> commandHandler() {
            return newCommandHandlerBuilder().forAnyState().onAnyCommand(command -> Effect().persist(command));
        }
    }

    private Promises() {}

    static Scenario scenario(Setup setup) {
        String name = setup.option("system", "", "the system", "answers");
        Scenario system = system(name, setup.option("kind", "", "actors or processes", "actors").equals("processes"))
                .config("akka.persistence { journal.plugin = absent-journal, state.plugin = absent-store }");
        return switch (setup.option("property", "", "the property", "")) {
            case "staysAvailable" -> system.check(staysAvailable(SOON));
            case "staysAvailable with 503" -> system.check(staysAvailable(SOON, new HttpReply(503, "")::equals));
            case "repliesAgain" -> system.check(repliesAgain(SOON, rng -> name.startsWith("http") ? "GET /" : "get"));
            case "repliesToEachCommand" -> system.check(repliesToEachCommand(SOON));
            case "both" -> system.check(repliesAgain(SOON, rng -> "get")).check(repliesToEachCommand(SOON));
            case "linearizable" -> system.check(linearizable(
                    "", (state, command, answer) -> answer == null || answer.equals("right") ? state : null));
            case "commandsSurvive" -> system.check(acknowledgedCommandsSurvive(SOON,
                    (command, answer, client) -> answer.equals("ok") ? new ReadBack("get", "stored"::equals) : null));
            case "available and durable" -> system.tolerates(CRASH).check(staysAvailable(SOON))
                    .check(acknowledgedCommandsSurvive(SOON, (command, answer, client) -> command.equals("put")
                            ? new ReadBack("get", "stored"::equals) : null));
            case "noLeaks with a probe" -> system.check(repliesAgain(SOON, rng -> "get")).check(noLeaks(SOON, 1));
            case "noDeadLetters" -> system.check(noDeadLetters());
            case "noUnhandledMessages" -> system.check(noUnhandledMessages());
            case "repliesAreDurable" -> system.check(repliesAreDurable()).tolerates(CRASH);
            case "stateSurvivesRestart" -> ((ActorScenario) system).check(stateSurvivesRestart()).tolerates(CRASH);
            case "reunites" -> ((ProcessScenario) system).check(reunites(Duration.ofSeconds(40)));
            default -> system;
        };
    }

    private static Scenario system(String name, boolean processes) {
        return switch (name) {
            case "http 503" -> http(503);
            case "http 404" -> http(404);
            case "in memory" -> Scenario.of(node("server", n -> {
                Set<Object> seen = new HashSet<>();
                return new Server((context, command) -> {
                    seen.add(command);
                    context.getSender().tell(seen.contains("put") ? "stored" : "unknown", context.getSelf());
                });
            })).clientsSend(rng -> "put");
            case "mute after a restart" -> Scenario.of(node("server", n -> {
                n.disk().write("start");
                n.disk().sync();
                return actor(n.disk().records().size() == 1 ? "answers" : "is mute");
            })).clientsSend(rng -> "put");
            case "durable state" -> {
                var profile = node("profile", n -> new Profile());
                yield Scenario.of(profile).clientsSend(rng -> "put");
            }
            case "never joins" -> singletons(node -> "akka.cluster.seed-nodes = [\"akka://shop@127.0.0.1:9\"]");
            case "two clusters" ->
                singletons(node -> "akka.cluster.seed-nodes = [\"akka://shop@127.0.0.1:700" + node + "\"]");
            case "two data centers" ->
                singletons(node -> "akka.cluster.multi-data-center.self-data-center = dc" + node);
            case "probes ports" -> Scenario.processes(2, Promises::probePorts);
            default -> processes
                    ? Scenario.processes(1, () -> ActorSystem.create("app").actorOf(actor(name), "server"))
                            .clientsSend("/user/server", rng -> "put").runsFor(SOON)
                    : Scenario.of(node("server", n -> actor(name))).clientsSend(rng -> "put");
        };
    }

    private static Props actor(String name) {
        return name.equals("careless") ? Props.create(Careless.class, Careless::new)
                : Props.create(Server.class, () -> new Server((context, command) -> react(name, context, command)));
    }

    private static void react(String name, AbstractActor.ActorContext context, Object command) {
        Consumer<Object> answer = message -> context.getSender().tell(message, context.getSelf());
        switch (name) {
            case "answers" -> answer.accept("ok");
            case "fails" -> answer.accept(new Status.Failure(new TimeoutException()));
            case "fails with status" -> answer.accept(StatusReply.error(new TimeoutException()));
            case "is sold out" -> answer.accept(StatusReply.error("sold out"));
            case "answers only get" -> Optional.of(command).filter("get"::equals).ifPresent(answer);
            case "leaks" -> {
                context.actorOf(Props.empty());
                answer.accept("ok");
            }
            case "loses" -> context.getSystem().deadLetters().tell(command, context.getSelf());
            case "does not handle" -> context.actorOf(Props.empty()).tell(command, context.getSelf());
            default -> {}
        }
    }

    private static Scenario http(int status) {
        return Scenario.processes(1, () -> {
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(status, -1);
                exchange.close();
            });
            server.start();
        }).clientsSend(rng -> "GET /").runsFor(SOON);
    }

    private static Scenario singletons(IntFunction<String> settings) {
        return Scenario.processes(2, node -> {
            ActorSystem system = ActorSystem.create("shop", ConfigFactory.parseString("""
                    akka.actor.provider = cluster
                    akka.remote.artery.canonical { hostname = "127.0.0.1", port = 700%d }
                    akka.cluster.seed-nodes = ["akka://shop@127.0.0.1:7001"]
                    %s
                    """.formatted(node, settings.apply(node))));
            system.actorOf(ClusterSingletonManager.props(
                    Props.empty(), PoisonPill.getInstance(), ClusterSingletonManagerSettings.create(system)), "job");
        }).runsFor(Duration.ofSeconds(30));
    }

    private static void probePorts(int node) throws IOException, InterruptedException {
        while (true) {
            Thread.sleep(5_000);
            try {
                new Socket("n" + (3 - node), 5702).close();
            } catch (ConnectException closed) {
                // The peer may open the port later.
            }
        }
    }
}

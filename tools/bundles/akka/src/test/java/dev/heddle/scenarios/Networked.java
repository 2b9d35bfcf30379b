package dev.heddle.scenarios;

import akka.NotUsed;
import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.TextMessage;
import akka.http.javadsl.model.ws.WebSocketRequest;
import akka.http.javadsl.server.Directives;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.journal.Tagged;
import akka.persistence.query.EventEnvelope;
import akka.persistence.query.Offset;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.ReadJournalProvider;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import akka.persistence.query.javadsl.EventsByTagQuery;
import akka.persistence.query.javadsl.ReadJournal;
import akka.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import akka.stream.Materializer;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Service;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Applications with remoting, HTTP and queries that print what they observe, selected by the option {@code case}. */
final class Networked {

    private static final String RECEIVER = "akka://app@127.0.0.1:7001/user/receiver";
    private static final String JOURNAL = """
            akka {
              persistence.journal.plugin = database
            }
            database.class = Journal
            queries.class = Queries
            own-queries.class = "dev.heddle.scenarios.Networked$OwnPlugin"
            """;

    private Networked() {}

    static Scenario scenario(Setup setup) {
        return switch (setup.option("case", "", "the case to run", "late")) {
            case "late" -> remote(RECEIVER, receiver -> {
                byte[] bytes = {1};
                receiver.tell(bytes, ActorRef.noSender());
                bytes[0] = 2;
            });
            case "large" -> remote(RECEIVER, receiver -> receiver.tell(new byte[300_000], ActorRef.noSender()));
            case "almost a frame" ->
                remote(RECEIVER, receiver -> receiver.tell(new byte[256 * 1024 - 64], ActorRef.noSender()));
            case "nowhere" -> remote(RECEIVER.replace("7001", "7009"), receiver -> receiver.tell("hello", null));
            case "http" -> Scenario.processes(2, Networked::callsOtherNode).clientsSend(rng -> "GET /");
            case "service" -> callsService(
                    HttpService.of("http://rates", call -> new HttpReply(200, call.path() + " " + call.body())));
            case "webSocket" -> Scenario.processes(2, Networked::usesWebSocket);
            case "job" -> Scenario.processes(1, Networked::throwsAfterItsCluster);
            case "queries" -> Scenario.processes(1, Networked::queries).config(JOURNAL);
            default -> throw new IllegalArgumentException("no such case");
        };
    }

    /** The second node sends something to the first in the second 5. */
    private static Scenario remote(String path, Consumer<ActorSelection> send) {
        return Scenario.processes(2, node -> {
            ActorSystem system = ActorSystem.create("app", ConfigFactory.parseString("akka { actor.provider = remote,"
                    + " remote.artery.canonical { hostname = 127.0.0.1, port = 700" + node + " } }"));
            system.actorOf(Scripted.props((me, message) -> {
                if (message instanceof byte[] bytes) {
                    System.out.println("got " + bytes[0] + " in second " + System.currentTimeMillis() / 1000 % 60);
                }
            }), "receiver");
            Thread.sleep(5_000 - System.currentTimeMillis() % 60_000);
            if (node == 2) {
                send.accept(system.actorSelection(path));
            }
        });
    }

    private static CompletionStage<String> fetch(ActorSystem system, HttpRequest request) {
        return Http.get(system).singleRequest(request).thenCompose(response -> response.entity().toStrict(1000, system))
                .thenApply(entity -> entity.getData().utf8String());
    }

    /** The first node passes a client's request on to the second. */
    private static void callsOtherNode(int node) {
        ActorSystem system = ActorSystem.create();
        Http.get(system).newServerAt("0.0.0.0", 8080).bind((HttpRequest request) -> (node == 1
                ? fetch(system, HttpRequest.create("http://n2:8080/").addHeader(request.getHeader("User").get()))
                : CompletableFuture.completedFuture("hello " + request.getHeader("User").orElseThrow().value()))
                .thenApply(text -> HttpResponse.create().withEntity(text)));
    }

    private static Scenario callsService(Service<?> service) {
        return Scenario.processes(1, () -> {
            ActorSystem system = ActorSystem.create();
            Thread.sleep(2_000);
            fetch(system, HttpRequest.POST("http://rates/eur").withEntity("5"))
                    .whenComplete((text, failure) -> System.out.println(failure == null ? text : "failed"));
        }).uses(service);
    }

    private static void usesWebSocket(int node) throws InterruptedException {
        ActorSystem system = ActorSystem.create();
        if (node == 1) {
            Http.get(system).newServerAt("0.0.0.0", 8080).bind(Directives.handleWebSocketMessages(Flow.create()));
        } else {
            Thread.sleep(2_000);
            Http.get(system).singleWebSocketRequest(WebSocketRequest.create("ws://n1:8080"), Flow.fromSinkAndSource(
                    Sink.foreach((Message echo) -> System.out.println(echo.asTextMessage().getStrictText())),
                    Source.<Message>single(TextMessage.create("echo")).concat(Source.never())),
                    Materializer.matFromSystem(system));
        }
    }

    /** Persists each message, with the tag {@code all}. */
    private static final class Writer extends AbstractPersistentActor {

        @Override
        public String persistenceId() {
            return "Cart|" + getSelf().path().name();
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(event -> {}).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(event -> persist(new Tagged(event, Set.of("all")), stored -> {})).build();
        }
    }

    private static void queries() throws Exception {
        ActorSystem system = ActorSystem.create();
        ActorRef a = system.actorOf(Props.create(Writer.class, Writer::new), "a");
        ActorRef b = system.actorOf(Props.create(Writer.class, Writer::new), "b");
        ReadJournal journal = PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, "queries");
        CompletionStage<List<Object>> live = ((EventsByTagQuery) journal).eventsByTag("all", Offset.sequence(1))
                .map(EventEnvelope::event).take(2).runWith(Sink.seq(), system);
        for (String event : List.of("a1", "b1", "a2")) {
            (event.startsWith("a") ? a : b).tell(event, null);
            Thread.sleep(2_000);
        }
        System.out.println("tag " + live.toCompletableFuture().get());
        print("id", ((CurrentEventsByPersistenceIdQuery) journal).currentEventsByPersistenceId("Cart|a", 2, 9)
                .map(EventEnvelope::event), system);
        print("ids", ((CurrentPersistenceIdsQuery) journal).currentPersistenceIds(), system);
        OwnPlugin own = PersistenceQuery.get(system).getReadJournalFor(OwnPlugin.class, "own-queries");
        print("own", own.currentPersistenceIds(), system);
        CurrentEventsBySliceQuery slices = (CurrentEventsBySliceQuery) journal;
        Offset first = slices.currentEventsBySlices("Cart", 0, 1023, Offset.noOffset()).runWith(Sink.head(), system)
                .toCompletableFuture().get().offset();
        print("slices", slices.currentEventsBySlices("Cart", 0, 1023, first).map(one -> one.event()), system);
        ((EventsByTagQuery) journal).eventsByTag("all", first);
    }

    /** A query plugin outside of Akka's packages, whose classes each process initializes for itself. */
    public static class OwnPlugin implements ReadJournalProvider, CurrentPersistenceIdsQuery {
        @Override
        public akka.persistence.query.scaladsl.ReadJournal scaladslReadJournal() {
            throw new UnsupportedOperationException();
        }

        @Override
        public OwnPlugin javadslReadJournal() {
            return this;
        }

        @Override
        public Source<String, NotUsed> currentPersistenceIds() {
            return Source.empty();
        }
    }

    private static <T> void print(String name, Source<T, ?> source, ActorSystem system) throws Exception {
        System.out.println(name + " " + source.runWith(Sink.seq(), system).toCompletableFuture().get());
    }

    private static void throwsAfterItsCluster() throws InterruptedException {
        ActorSystem system = ActorSystem.create("job", ConfigFactory.parseString("akka { actor.provider = cluster }"));
        Cluster.get(system).join(Cluster.get(system).selfAddress());
        Thread.sleep(10_000);
        system.terminate();
        Thread.sleep(20_000);
        throw new IllegalStateException("the totals differ");
    }
}

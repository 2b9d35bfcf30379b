package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import akka.actor.AbstractActorWithStash;
import akka.actor.ActorLogging;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.ReceiveTimeout;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.event.LoggingAdapter;
import akka.remote.artery.QuarantinedEvent;
import dev.heddle.api.Fake;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.Actors;
import dev.heddle.api.http.HttpService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Mistakes that break no property of their scenarios, or only rarely. */
public final class SilentMistakes {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SilentMistakes() {}

    private static final class Statistics {
        int requests;
    }

    /** Answers each command, and does some work for it. */
    private static final class Desk extends AbstractActorWithStash {
        final Consumer<Desk> work;
        final Statistics statistics = new Statistics();
        final ThreadLocal<Boolean> visited = ThreadLocal.withInitial(() -> false);
        final ReentrantLock lock = new ReentrantLock();
        final scala.collection.mutable.ArrayBuffer<Object> buffer = new scala.collection.mutable.ArrayBuffer<>();
        int count;
        long idleAtNanos;

        Desk(Consumer<Desk> work) {
            this.work = work;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("go", go -> {
                        getSender().tell("done", getSelf());
                        work.accept(this);
                    })
                    .match(ReceiveTimeout.class, this::fallAsleep)
                    .build();
        }

        private void fallAsleep(ReceiveTimeout timeout) {
            idleAtNanos = System.nanoTime();
        }

        void inFuture(Runnable code) {
            CompletableFuture.runAsync(code, getContext().getDispatcher());
        }

        void spawn(boolean expires) {
            getContext().actorOf(Props.create(PerRequest.class, () -> new PerRequest(expires)));
        }
    }

    private static final class PerRequest extends AbstractActor {
        PerRequest(boolean expires) {
            if (expires) {
                getContext().setReceiveTimeout(Duration.ofSeconds(20));
                getContext().actorOf(Props.empty());
            }
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(timeout -> getContext().stop(getSelf())).build();
        }
    }

    private static Scenario desk(Consumer<Desk> work) {
        return Scenario.of(node("desk", n -> new Desk(work))).clientsSend(rng -> "go").maxCommands(24)
                .check(Property.repliesToEachCommand(MINUTE));
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalStateException();
        }
    }

    static Scenario actorField() {
        return desk(desk -> desk.inFuture(() -> desk.count++));
    }

    static Scenario plainField() {
        return desk(desk -> desk.inFuture(() -> desk.statistics.requests++));
    }

    static Scenario scalaBuffer() {
        return desk(desk -> {
            desk.inFuture(() -> desk.buffer.iterator().hasNext());
            desk.buffer.addOne(1);
        });
    }

    static Scenario lateSender() {
        return desk(desk -> desk.inFuture(() -> desk.getSender()));
    }

    static Scenario awaitedSender() {
        return desk(desk -> CompletableFuture.runAsync(() -> desk.getSender()).join());
    }

    static Scenario typedContext() {
        return desk(desk -> Adapter.spawnAnonymous(desk.getContext(), Behaviors.setup(context -> {
            CompletableFuture.runAsync(() -> context.getChildren());
            return Behaviors.empty();
        })));
    }

    /** A service that is thread-safe in reality. */
    public interface Archive {
        void keep(Object item);
    }

    static Scenario fake() {
        Fake<Archive> archive = Scenario.fake(Archive.class, () -> new ArrayList<>()::add);
        return desk(desk -> desk.inFuture(() -> archive.client().keep(1))).uses(archive);
    }

    /** The same service with futures. */
    public interface SlowArchive {
        CompletableFuture<Boolean> keep(Object item);
    }

    private static final class Shelf implements SlowArchive {
        private final List<Object> items = new ArrayList<>();

        @Override
        public CompletableFuture<Boolean> keep(Object item) {
            return CompletableFuture.supplyAsync(() -> items.add(item));
        }
    }

    static Scenario slowStandIn(Setup setup) {
        boolean racy = setup.bug("callback", "a callback changes the actor");
        Fake<SlowArchive> archive = Scenario.fake(SlowArchive.class, Shelf::new);
        return desk(desk -> archive.client().keep(1).thenApply(kept -> racy ? desk.count++ : 0)).uses(archive);
    }

    static Scenario probedChildren() {
        return Scenario.of(node("desk", n -> new Desk(desk -> desk.spawn(true)))).clientsSend(rng -> "go")
                .check(Property.repliesAgain(MINUTE, rng -> "go"), Property.noLeaks(MINUTE, 0));
    }

    static Scenario lateLeak() {
        return desk(desk -> desk.getContext().getSystem().scheduler().scheduleOnce(Duration.ofSeconds(50),
                () -> new Thread(LockSupport::park).start(), desk.getContext().getDispatcher()))
                .check(Property.noLeaks(MINUTE, 23));
    }

    static Scenario threadLocal() {
        return desk(desk -> {
            require(desk.count++ == 0 || desk.visited.get());
            desk.visited.set(true);
        });
    }

    static Scenario keptLock() {
        return desk(desk -> require(desk.lock.tryLock()));
    }

    static Scenario leakedMessages() {
        return desk(Desk::stash).check(Property.noLeaks(MINUTE, 23));
    }

    static Scenario leakedTimers() {
        return desk(desk -> desk.getContext().getSystem().scheduler()
                .scheduleAtFixedRate(MINUTE, MINUTE, () -> {}, desk.getContext().getDispatcher()))
                .check(Property.noLeaks(MINUTE, 2));
    }

    static Scenario uncheckedLeak() {
        return desk(desk -> desk.spawn(false));
    }

    static Scenario leakedConnections() {
        return desk(desk -> {
            try {
                int port = desk.count == 0 ? new ServerSocket(0).getLocalPort() : desk.count;
                desk.count = new Socket("localhost", port).getPort();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }).check(Property.noLeaks(MINUTE, 5));
    }

    static Scenario forbiddenLeak() {
        return uncheckedLeak().check(Property.noLeaks(MINUTE, 2));
    }

    static Scenario expiringChildren() {
        return desk(desk -> desk.spawn(true));
    }

    static Scenario checkedExpiringChildren() {
        return expiringChildren().check(Property.noLeaks(MINUTE, 0));
    }

    static Scenario boundedChildren() {
        return desk(desk -> {
            if (desk.count++ < 5) {
                desk.spawn(false);
            }
        }).check(Property.noLeaks(MINUTE, 5));
    }

    static Scenario visibleChildren() {
        return expiringChildren().always("childless", states -> states.all(PerRequest.class).isEmpty());
    }

    static Scenario noSubject() {
        return desk(desk -> {}).always("childless", states -> states.all(PerRequest.class).isEmpty());
    }

    /** Fails if a command arrives just after an idle timeout. The cluster hides that timeout among other events. */
    static Scenario idleWindow() {
        return Actors
                .cluster(1, system -> system.classicSystem().actorOf(Props.create(Desk.class, () -> new Desk(desk -> {
                    desk.getContext().setReceiveTimeout(Duration.ofSeconds(5));
                    require(desk.idleAtNanos == 0 || System.nanoTime() - desk.idleAtNanos > 200_000);
                })))).clientsSend(rng -> "go");
    }

    /** Watches more remote actors at once than the buffer of system messages can hold. */
    private static final class Watcher extends AbstractActor {
        private final List<ActorRef> remote = new ArrayList<>();

        @Override
        public Receive createReceive() {
            getContext().getSystem().getEventStream().subscribe(getSelf(), QuarantinedEvent.class);
            return receiveBuilder()
                    .matchEquals("go", go -> Cluster.get(getContext().getSystem()).state().getMembers().forEach(
                            peer -> getContext().actorSelection(peer.address() + "/user/watcher").tell(1, getSelf())))
                    .matchEquals(1, spawn -> IntStream.range(0, 50)
                            .forEach(i -> getSender().tell(2, getContext().actorOf(Props.empty()))))
                    .matchEquals(2, child -> {
                        if (remote.add(getSender()) && remote.size() == 100) {
                            remote.forEach(getContext()::watch);
                        }
                    })
                    .match(QuarantinedEvent.class, event -> require(false))
                    .build();
        }
    }

    static Scenario manyWatches() {
        return Actors.cluster(2, system -> system.classicSystem().actorOf(Props.create(Watcher.class, Watcher::new),
                "watcher")).config("akka.remote.artery.advanced.system-message-buffer-size = 20")
                .clientsSend(rng -> "go").maxCommands(1);
    }

    static Scenario httpService() {
        var archive = HttpService.stateful("http://archive", () -> {
            List<String> items = new ArrayList<>();
            return call -> new HttpReply(200, String.valueOf(items.add(call.path())));
        });
        return Scenario.processes(1, () -> {
            HttpClient client = HttpClient.newHttpClient();
            for (int i = 0; i < 8; i++) {
                client.sendAsync(HttpRequest.newBuilder(URI.create("http://archive/" + i)).build(),
                        HttpResponse.BodyHandlers.discarding());
            }
            Thread.sleep(Long.MAX_VALUE);
        }).uses(archive);
    }

    /** An actor with the field and the accessors that scalac adds for the trait. */
    private static final class Logging extends AbstractActor implements ActorLogging {
        private LoggingAdapter akka$actor$ActorLogging$$_log;

        @Override
        public LoggingAdapter akka$actor$ActorLogging$$_log() {
            return akka$actor$ActorLogging$$_log;
        }

        @Override
        public void akka$actor$ActorLogging$$_log_$eq(LoggingAdapter log) {
            akka$actor$ActorLogging$$_log = log;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(job -> {
                getContext().getDispatcher().execute(() -> log().debug("first half done"));
                getContext().getDispatcher().execute(() -> log().debug("second half done"));
            }).build();
        }
    }

    Scenario libraryField() {
        return desk(desk -> desk.getContext().actorOf(Props.create(Logging.class, Logging::new)).tell("job", null));
    }
}

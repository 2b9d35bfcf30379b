package dev.heddle.scenarios;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.ddata.DistributedData;
import akka.cluster.ddata.DurableStore.LoadAll$;
import akka.cluster.ddata.DurableStore.LoadAllCompleted$;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import akka.coordination.lease.javadsl.Lease;
import akka.coordination.lease.javadsl.LeaseProvider;
import akka.persistence.AbstractPersistentActor;
import akka.persistence.SaveSnapshotFailure;
import com.typesafe.config.Config;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.Actors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Applications that print how the replaced parts behave, selected by the option {@code case}. */
public final class Replaced {
    private static final String CONFIG = """
            akka.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
            akka.persistence { journal.plugin = events, snapshot-store.plugin = snapshots }
            events {
              class = "akka.persistence.journal.inmem.InmemJournal"
              test-serialization = off
              circuit-breaker.max-failures = 2
            }
            snapshots = ${akka.persistence.snapshot-store.local}
            """;
    private static final String OWN_STORE = """
            akka.cluster.distributed-data.durable { keys = ["*"], store-actor-class = "%s" }
            """.formatted(OwnStore.class.getName());
    private static final String NO_RETRIES = "locks { lease-class = KubernetesLease, heartbeat-max-retries = 0 }";
    private static final String REAL_LEASE = "locks = ${akka.coordination.lease.kubernetes}";

    private Replaced() {}

    static Scenario chosen(Setup setup) {
        return switch (setup.option("case", "", "the case to run")) {
            case "lease" -> Scenario.processes(2, Replaced::competeForLease).config(NO_RETRIES);
            case "retried lease" -> Scenario.processes(2, Replaced::competeForLease)
                    .config("locks.lease-class = KubernetesLease");
            case "real lease" -> Scenario.processes(2, Replaced::competeForLease).config(REAL_LEASE);
            case "lease twice" -> Scenario.processes(1, Replaced::acquireTwice).config(NO_RETRIES);
            case "real lease twice" -> Scenario.processes(1, Replaced::acquireTwice).config(REAL_LEASE);
            case "other lease" -> Scenario.processes(2, Replaced::competeForLease)
                    .config("locks.lease-class = RedisLease");
            case "leased singleton" -> leasedSingleton(NO_RETRIES);
            case "real leased singleton" -> leasedSingleton(REAL_LEASE);
            case "journal" -> Scenario.processes(1, Replaced::writeEvents).config(CONFIG);
            case "recovery" -> Scenario.processes(1, Replaced::recoverTwice).config(CONFIG);
            case "late write" -> Scenario.processes(1, Replaced::writeAfterATimeout).config(CONFIG);
            case "snapshot" -> Scenario.processes(1, Replaced::saveSnapshot).config(CONFIG);
            case "timer" -> Scenario.processes(1, () -> {
                ActorSystem system = ActorSystem.create();
                system.scheduler().scheduleOnce(Duration.ofSeconds(2),
                        () -> say(system.scheduler().getClass().getSimpleName()), system.dispatcher());
            });
            case "own system" -> Scenario.processes(1, () -> awaitUp(ActorSystem.create()))
                    .config("akka.actor.provider = cluster");
            case "created system" -> Actors.cluster(1, system -> awaitUp(system.classicSystem()));
            case "durable data" -> Actors.cluster(1, system -> DistributedData.get(system.classicSystem()).replicator())
                    .config(OWN_STORE);
            default -> Scenario.of(Actors.node("n1", node -> Props.empty()));
        };
    }

    private static Scenario leasedSingleton(String lease) {
        return Actors.cluster(1,
                system -> ClusterSingleton.get(system).init(SingletonActor.of(Behaviors.empty(), "job")))
                .config(lease + ", akka.cluster.singleton.use-lease = locks");
    }

    private static void say(String event) {
        System.out.println(event + " at " + TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()) % 3600);
    }

    private static Object awaitUp(ActorSystem system) {
        Cluster.get(system).registerOnMemberUp(() -> System.out.println("up"));
        return null;
    }

    private static void competeForLease(int node) throws InterruptedException {
        String name = "n" + node;
        Lease lease = LeaseProvider.get(ActorSystem.create()).getLease("job", "locks", name);
        Thread.sleep(node * 1_000L + 200);
        while (true) {
            try {
                if (!lease.checkLease()) {
                    boolean acquired = lease.acquire(reason -> {
                        say(name + " loses");
                        lease.release();
                    }).toCompletableFuture().get();
                    if (acquired) {
                        say(name + " acquires");
                    }
                }
            } catch (ExecutionException e) {
                say(name + " gets " + e.getCause().getClass().getSimpleName());
            }
            Thread.sleep(5_000);
        }
    }

    private static void acquireTwice() {
        Lease lease = LeaseProvider.get(ActorSystem.create()).getLease("job", "locks", "n1");
        List.of(lease.acquire(), lease.acquire(), lease.release()).forEach(outcome -> outcome.whenComplete(
                (result, failure) -> say(failure == null ? result.toString() : failure.getClass().getSimpleName())));
    }

    private static void writeEvents() throws InterruptedException {
        ActorSystem system = ActorSystem.create();
        ActorRef first = tell(system, "a", "add");
        Thread.sleep(2_200);
        first.tell("add", ActorRef.noSender());
        Thread.sleep(100);
        tell(system, "b", "add");
        Thread.sleep(18_000);
        tell(system, "c", "add");
        Thread.sleep(30_000);
        tell(system, "a", "add");
    }

    private static void recoverTwice() throws InterruptedException {
        ActorSystem system = ActorSystem.create();
        tell(system, "a", "add");
        Thread.sleep(2_200);
        tell(system, "a", "read");
        Thread.sleep(20_000);
        tell(system, "a", "read");
    }

    /** Writes in second 2, recovers in second 14, writes in second 20, and recovers again in second 40. */
    private static void writeAfterATimeout() throws InterruptedException {
        ActorSystem system = ActorSystem.create();
        ActorRef first = tell(system, "a", "add");
        Thread.sleep(2_200);
        first.tell("add", ActorRef.noSender());
        Thread.sleep(12_000);
        ActorRef second = tell(system, "a", "read");
        Thread.sleep(6_000);
        second.tell("add", ActorRef.noSender());
        Thread.sleep(20_000);
        tell(system, "a", "read");
    }

    private static void saveSnapshot() throws InterruptedException {
        ActorRef counter = ActorSystem.create().actorOf(Props.create(Counter.class, () -> new Counter("a")));
        Thread.sleep(2_200);
        counter.tell("snapshot", ActorRef.noSender());
    }

    private static ActorRef tell(ActorSystem system, String id, String command) {
        ActorRef counter = system.actorOf(Props.create(Counter.class, () -> new Counter(id)));
        counter.tell(command, ActorRef.noSender());
        return counter;
    }

    private static final class Counter extends AbstractPersistentActor {
        private final String id;

        Counter(String id) {
            this.id = id;
        }

        @Override
        public String persistenceId() {
            return id;
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder().matchAny(event -> {}).build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("add", add -> persist(1, event -> say(id + " stores " + lastSequenceNr())))
                    .matchEquals("read", read -> say(id + " has " + lastSequenceNr()))
                    .matchEquals("snapshot", snapshot -> saveSnapshot(1))
                    .match(SaveSnapshotFailure.class, failure -> report(failure.cause()))
                    .build();
        }

        @Override
        public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
            report(cause);
        }

        @Override
        public void onRecoveryFailure(Throwable cause, scala.Option<Object> event) {
            report(cause);
        }

        private void report(Throwable cause) {
            say(id + " gets " + cause.getClass().getSimpleName());
        }
    }

    /** An empty store for durable distributed data. */
    public static final class OwnStore extends AbstractActor {
        public OwnStore(Config unused) {}

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(LoadAll$.class, load -> {
                System.out.println("own store");
                getSender().tell(LoadAllCompleted$.MODULE$, getSelf());
            }).build();
        }
    }
}

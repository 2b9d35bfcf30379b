package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * One write of the coordinator's journal fails, and a remembered entity that starts afterwards is not started again
 * after a restart of the cluster. Control: no write fails.
 */
public final class UnrememberedShard {
    private static final String CONFIG = """
            pekko.cluster.sharding { remember-entities = on, remember-entities-store = eventsourced }
            pekko.persistence.journal.plugin = shared
            pekko.persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store
            shared.class = "%s"
            """.formatted(SharedJournal.class.getName());
    private static final AtomicInteger STARTS = new AtomicInteger();

    private UnrememberedShard() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("the entity has replied, but is not started again", UnrememberedShard::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster(CONFIG, UnrememberedShard::startRegion);
        cluster.start(1, 1);
        Patterns.ask(startRegion(cluster.node(1)), "order", Duration.ofMinutes(1)).toCompletableFuture().get();
        note("the entity replies");
        cluster.node(1).terminate();
        LoopbackCluster.await(() -> cluster.hasEnded(1));
        cluster.start(1, 1);
        Thread.sleep(30_000);
        return STARTS.get() == 1;
    }

    private static ActorRef startRegion(ActorSystem system) {
        return ClusterSharding.get(system).start("orders", Props.create(Order.class, Order::new),
                ClusterShardingSettings.create(system), new ShardRegion.HashCodeMessageExtractor(1) {
                    @Override
                    public String entityId(Object message) {
                        return message.toString();
                    }
                });
    }

    private static final class Order extends AbstractActor {
        @Override
        public void preStart() {
            STARTS.incrementAndGet();
            note("the entity starts");
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> getSender().tell("done", getSelf())).build();
        }
    }

    /** A journal that outlives its actor system. It fails the first write of a shard's id. */
    public static final class SharedJournal extends AsyncWriteJournal {
        private static final List<PersistentRepr> EVENTS = new CopyOnWriteArrayList<>();
        private static final AtomicBoolean FAILS = new AtomicBoolean(!CONTROL);

        @Override
        public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
            for (AtomicWrite write : writes) {
                if (write.payload().head().payload() instanceof String && FAILS.getAndSet(false)) {
                    note("a write fails");
                    return Futures.failed(new IllegalStateException("the database is unavailable"));
                }
                EVENTS.addAll(CollectionConverters.asJava(write.payload()));
            }
            return Futures.successful(List.of());
        }

        @Override
        public Future<Void> doAsyncReplayMessages(
                String id, long from, long to, long max, Consumer<PersistentRepr> receiver) {
            eventsOf(id).stream().filter(event -> event.sequenceNr() >= from && event.sequenceNr() <= to)
                    .forEach(receiver);
            return Futures.successful(null);
        }

        @Override
        public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
            return Futures.successful((long) eventsOf(id).size());
        }

        @Override
        public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
            return Futures.successful(null);
        }

        private static List<PersistentRepr> eventsOf(String id) {
            return EVENTS.stream().filter(event -> event.persistenceId().equals(id)).toList();
        }
    }
}

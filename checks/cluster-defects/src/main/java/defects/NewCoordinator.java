package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;

/**
 * The coordinator's node n1 is cut off, and so is n3 before the next coordinator has started. That coordinator starts
 * the entities of n3 elsewhere before they have stopped. Control: n3 is cut off after that start.
 */
public final class NewCoordinator {
    private static final int NODES = 4;
    private static final int ENTITIES = 4;
    private static final Set<String> RUNNING = ConcurrentHashMap.newKeySet();
    private static volatile boolean ranTwice;

    private NewCoordinator() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("an entity ran on two nodes at the same time", NewCoordinator::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster(LoopbackCluster.TEST_MODE, NewCoordinator::start);
        cluster.form(NODES);
        ActorSystem client = cluster.node(2);
        ActorRef region = ClusterSharding.get(client).shardRegion("orders");
        client.scheduler().scheduleWithFixedDelay(Duration.ZERO, Duration.ofMillis(500), () -> {
            for (int id = 0; id < ENTITIES; id++) {
                region.tell(Integer.toString(id), ActorRef.noSender());
            }
        }, client.dispatcher());
        LoopbackCluster.await(() -> RUNNING.size() == ENTITIES);

        isolate(cluster, 1);
        Thread.sleep(CONTROL ? 60_000 : 35_000);
        isolate(cluster, 3);
        Thread.sleep(55_000);
        return ranTwice;
    }

    private static void isolate(LoopbackCluster cluster, int node) throws Exception {
        note("n" + node + " is cut off");
        for (int other = 1; other <= NODES; other++) {
            if (other != node && !cluster.hasEnded(other)) {
                cluster.cut(node, other);
            }
        }
    }

    private static void start(ActorSystem system) {
        ClusterSharding.get(system).start("orders", Props.create(Order.class, Order::new),
                ClusterShardingSettings.create(system), new ShardRegion.HashCodeMessageExtractor(ENTITIES) {
                    @Override
                    public String entityId(Object message) {
                        return message.toString();
                    }
                });
    }

    /** An entity that needs a quarter of the removal margin to stop. */
    private static final class Order extends AbstractActor {
        private final String id = getSelf().path().name();
        private final String node = LoopbackCluster.name(getContext().getSystem());

        @Override
        public void preStart() {
            note("entity " + id + " starts on " + node);
            if (!RUNNING.add(id)) {
                ranTwice = true;
            }
        }

        @Override
        public void postStop() throws InterruptedException {
            Thread.sleep(5_000);
            RUNNING.remove(id);
            note("entity " + id + " stops on " + node);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> {}).build();
        }
    }
}

package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;

/**
 * A node adds a key to a replicated map and leaves. The leader updates the map while it prunes that node, and the
 * key vanishes. Control: deltas are off.
 */
public final class PruningLosesData {
    private static final Key<LWWMap<String, String>> MAP = LWWMapKey.create("map");
    private static final String EARLY = "added by n3";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** With the default settings, the pruning would come seven to nine minutes after the removal. */
    private static final String SOONER =
            "pekko.cluster.distributed-data { pruning-interval = 3s, max-pruning-dissemination = 6s }\n";
    private static final int UPDATES = 600;
    private static final long GAP_MILLIS = 50;

    private PruningLosesData() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("a key that all nodes had stored is gone", PruningLosesData::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster(
                SOONER + "pekko.cluster.distributed-data.delta-crdt.enabled = " + !CONTROL, DistributedData::get);
        cluster.form(3);
        add(cluster.node(3), EARLY);
        note("all nodes have stored '" + EARLY + "'");
        cluster.node(3).terminate();
        LoopbackCluster.await(() -> cluster.hasEnded(3) && cluster.membersUp(1) == 2);
        Thread.sleep(2_000);
        for (int i = 0; i < UPDATES; i++) {
            add(cluster.node(1), "added by n1");
            Thread.sleep(GAP_MILLIS);
        }
        Thread.sleep(5_000);
        Set<String> keys = read(cluster.node(2));
        note("a read from all nodes returns " + keys);
        return !keys.contains(EARLY);
    }

    private static void add(ActorSystem node, String key) throws Exception {
        Object result = ask(node, new Replicator.Update<>(MAP, LWWMap.create(), new Replicator.WriteAll(TIMEOUT),
                map -> map.put(DistributedData.get(node).selfUniqueAddress(), key, "")));
        if (!(result instanceof Replicator.UpdateSuccess)) {
            throw new IllegalStateException("an update has failed: " + result);
        }
    }

    private static Set<String> read(ActorSystem node) throws Exception {
        Object result = ask(node, new Replicator.Get<>(MAP, new Replicator.ReadAll(TIMEOUT)));
        return ((Replicator.GetSuccess<?>) result).get(MAP).getEntries().keySet();
    }

    private static Object ask(ActorSystem node, Object request) throws Exception {
        return Patterns.ask(DistributedData.get(node).replicator(), request, TIMEOUT.multipliedBy(2))
                .toCompletableFuture().get();
    }
}

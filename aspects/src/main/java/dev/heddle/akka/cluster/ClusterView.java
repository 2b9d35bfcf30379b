package dev.heddle.akka.cluster;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import dev.heddle.akka.internal.Internals;
import dev.heddle.harness.invariant.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import scala.Tuple2;
import scala.collection.Iterator;
import scala.collection.Map;

/** A node of a cluster: the members that it knows, and the actors that it runs. */
public final class ClusterView implements NodeView {
    /** The names of singletons and entities in {@link #runs} begin with these words. */
    public static final String SINGLETON = "singleton ";
    public static final String ENTITY = "entity ";

    private final CurrentClusterState state;
    private final List<String> runs;
    private final Supplier<List<Object>> actors;
    private final Function<Address, String> names;
    private final DowningDecision downing;
    private final boolean shuttingDown;

    /**
     * @param names returns the name of the node at an address
     * @param runs the names of the running singletons and entities
     * @param downing the last decision of the node's split-brain resolver, or null
     * @param actors returns the states of all running actors
     */
    public ClusterView(
            ActorSystem system, Function<Address, String> names, List<String> runs, DowningDecision downing,
            Supplier<List<Object>> actors) {
        state = Cluster.get(system).state();
        this.names = names;
        this.runs = runs;
        this.downing = downing;
        this.actors = actors;
        shuttingDown = CoordinatedShutdown.get(system).getShutdownReason().isPresent();
    }

    DowningDecision downing() {
        return downing;
    }

    /** Returns true if the node is shutting down, whatever the reason. */
    boolean isShuttingDown() {
        return shuttingDown;
    }

    /** Returns the names of the members that count for the split-brain resolver. */
    public List<String> votingMembers() {
        List<String> up = new ArrayList<>();
        for (Member member : state.getMembers()) {
            if (member.status() == MemberStatus.up() || member.status() == MemberStatus.leaving()) {
                up.add(names.apply(member.address()));
            }
        }
        return up;
    }

    List<String> runs() {
        return runs;
    }

    /** Returns the running entities of cluster sharding, each as its type and id. */
    public List<String> entities() {
        return runs.stream().filter(name -> name.startsWith(ENTITY))
                .map(name -> name.substring(ENTITY.length())).toList();
    }

    /** Returns the states of the running actors. */
    public List<Object> actors() {
        return actors.get();
    }

    /** Returns the values of the application's distributed data by key. */
    public SortedMap<String, Object> distributedData() {
        SortedMap<String, Object> data = new TreeMap<>();
        actors().stream().filter(actor -> actor.getClass().getSimpleName().equals("Replicator")).forEach(actor -> {
            Iterator<?> entries =
                    ((Map<?, ?>) Internals.read(actor, "dataEntries")).iterator();
            while (entries.hasNext()) {
                Tuple2<?, ?> entry = (Tuple2<?, ?>) entries.next();
                Object envelope = ((Tuple2<?, ?>) entry._2())._1();
                data.put(entry._1().toString(), Internals.read(envelope, "data"));
            }
        });
        return data;
    }

    /** Returns the number of members that are up and reachable. */
    int reachableMembers() {
        int reachable = 0;
        for (Member member : state.getMembers()) {
            boolean up = member.status() == MemberStatus.up() && !state.getUnreachable().contains(member);
            reachable += up ? 1 : 0;
        }
        return reachable;
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        List<String> members = new ArrayList<>();
        for (Member member : state.getMembers()) {
            String unreachable = state.getUnreachable().contains(member) ? " unreachable" : "";
            members.add(names.apply(member.address()) + " " + member.status() + unreachable);
        }
        field.accept("members", members);
        if (downing != null) {
            field.accept("resolver", downing.toString());
        }
        if (!runs.isEmpty()) {
            field.accept("runs", runs);
        }
    }
}

package dev.heddle.system.cluster;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.system.property.ProcessView;
import dev.heddle.system.reflection.Internals;
import dev.heddle.system.reflection.Scala;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A process's view: the cluster members that it knows about and the actors that it runs. */
public final class ClusterView implements ProcessView {
    /** The names of the fields. */
    static final String MEMBERS = "members";
    private static final String RESOLVER = "resolver";
    private static final String RUNS = "runs";

    private final KnownMembers members;
    private final List<UniqueActor> runs;
    private final String dataCenter;
    private final Supplier<List<Object>> actors;
    private final DowningDecision downing;
    private final boolean impaired;

    /**
     * The actors that a node runs.
     *
     * @param unique the singletons and entities
     * @param dataCenter the cluster and the data center, within which each of them runs only once
     * @param states returns the states of all actors
     */
    public record Running(List<UniqueActor> unique, String dataCenter, Supplier<List<Object>> states) {}

    /** @param downing the last decision of the node's split-brain resolver, or null */
    public ClusterView(KnownMembers members, Running running, DowningDecision downing, boolean impaired) {
        this.members = members;
        this.downing = downing;
        this.impaired = impaired;
        runs = running.unique();
        dataCenter = running.dataCenter();
        actors = running.states();
    }

    /** Returns the view of a node, or null if the node is down or has no actor library. */
    static ClusterView of(Cluster cluster, int node) {
        return cluster.view(node) instanceof ClusterView view ? view : null;
    }

    DowningDecision downing() {
        return downing;
    }

    /** Returns true if the node is shutting down, or has been so slow that the resolver may remove it. */
    boolean isImpaired() {
        return impaired;
    }

    /** Returns the names of the node's cluster and data center. */
    public String dataCenter() {
        return dataCenter;
    }

    List<UniqueActor> runs() {
        return runs;
    }

    /** Returns the running cluster sharding entities, each as its type and id. */
    public List<String> entities() {
        return runs.stream().filter(actor -> actor.kind() == UniqueActor.Kind.ENTITY).map(UniqueActor::name).toList();
    }

    /** Returns the running singletons by name. */
    @Override
    public List<String> singletons() {
        return runs.stream().filter(actor -> actor.kind() == UniqueActor.Kind.SINGLETON).map(UniqueActor::name)
                .toList();
    }

    /** Returns true if this node sees the named node as a member that is up or leaving. */
    @Override
    public boolean isUp(String node) {
        return members.voting().contains(node);
    }

    /** Returns the states of the running actors. */
    @Override
    public List<Object> objects() {
        return actors.get();
    }

    /** Returns the values of the application's distributed data by key. */
    public SortedMap<String, Object> distributedData() {
        SortedMap<String, Object> data = new TreeMap<>();
        objects().stream().filter(actor -> actor.getClass().getSimpleName().equals("Replicator")).forEach(actor -> {
            for (Object entry : Scala.elements(Internals.read(actor, "dataEntries"))) {
                Object envelope = Scala.call(Scala.call(entry, "_2"), "_1");
                data.put(Scala.call(entry, "_1").toString(), Internals.read(envelope, "data"));
            }
        });
        return data;
    }

    /** Returns the loader of the process's actor library. Objects from different loaders are never equal. */
    public ClassLoader loader() {
        return members.getClass().getClassLoader();
    }

    /** Returns true if the process has an actor system that belongs to a cluster. */
    boolean isClustered() {
        return members.exists();
    }

    List<String> oldestMembers() {
        return members.oldest();
    }

    /** Returns true if the members are exactly the named nodes, and all of them are up and reachable. */
    boolean seesExactly(List<String> nodes) {
        return members.reachable() == nodes.size() && members.all().size() == nodes.size()
                && members.voting().containsAll(nodes);
    }

    /** Returns the number of members that are up and reachable. */
    long reachableMembers() {
        return members.reachable();
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        if (members.exists()) {
            field.accept(MEMBERS, members.all().stream().map(ClusterMember::toString).toList());
        }
        if (downing != null) {
            field.accept(RESOLVER, downing.toString());
        }
        if (!runs.isEmpty()) {
            field.accept(RUNS, runs.stream().map(UniqueActor::toString).toList());
        }
    }

    @Override
    public Clause describeChange(String field, List<String> removed, List<String> added) {
        Stream<Clause> clauses = switch (field) {
            case RESOLVER -> Stream.ofNullable(downing).map(DowningDecision::clause);
            case RUNS ->
                Stream.concat(removed.stream().map(actor -> Clause.of(Clause.Type.LIFECYCLE, "stops the %s", actor)),
                        added.stream().map(actor -> Clause.of(Clause.Type.LIFECYCLE, "starts the %s", actor)));
            default -> memberChanges(removed, added);
        };
        return clauses.reduce(Clause::and).orElse(Clause.NONE);
    }

    private Stream<Clause> memberChanges(List<String> removed, List<String> added) {
        List<ClusterMember> changed =
                members.all().stream().filter(member -> added.contains(member.toString())).toList();
        Stream<Clause> seen = changed.stream().map(member -> Clause.of(Clause.Type.OBSERVATION, "sees %s",
                Clause.of("%s as %s", member.node(), newStateOf(member, removed))));
        return Stream.concat(seen, removed.stream().map(ClusterMember::nodeIn)
                .filter(node -> changed.stream().map(ClusterMember::node).noneMatch(node::equals))
                .map(node -> Clause.of(Clause.Type.REMOVAL, "removes %s from its cluster", node)));
    }

    /** Returns a member's reachability if nothing else has changed, and otherwise its status. */
    private static Clause newStateOf(ClusterMember member, List<String> removed) {
        boolean hasSameStatus = removed.contains(member.withOtherReachability().toString());
        if (hasSameStatus) {
            return Clause.of(member.reachable() ? "reachable again" : "unreachable");
        }
        return Clause.of(Clause.Type.MEMBER_STATUS, "%s", member.status());
    }
}

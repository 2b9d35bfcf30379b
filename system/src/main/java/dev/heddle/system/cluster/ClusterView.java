package dev.heddle.system.cluster;

import dev.heddle.api.internal.ProcessView;
import dev.heddle.api.internal.reflection.Internals;
import dev.heddle.api.internal.reflection.Scala;
import dev.heddle.harness.invariant.Cluster;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The view of a process: the cluster members that it knows, and the actors that it runs. */
public final class ClusterView implements ProcessView {
    /** The names of singletons and entities in {@link #runs} begin with these words. */
    public static final String SINGLETON = "singleton ";
    public static final String ENTITY = "entity ";

    private final KnownMembers members;
    private final List<String> runs;
    private final String dataCenter;
    private final Supplier<List<Object>> actors;
    private final DowningDecision downing;
    private final boolean impaired;

    /**
     * The actors that a node runs.
     *
     * @param unique the names of the singletons and entities
     * @param dataCenter the cluster and the data center, within which each of these names runs only once
     * @param states returns the states of all actors
     */
    public record Running(List<String> unique, String dataCenter, Supplier<List<Object>> states) {}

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

    List<String> runs() {
        return runs;
    }

    /** Returns the running entities of cluster sharding, each as its type and id. */
    public List<String> entities() {
        return runs.stream().filter(name -> name.startsWith(ENTITY))
                .map(name -> name.substring(ENTITY.length())).toList();
    }

    /** Returns the running singletons, each as {@code singleton NAME}. */
    @Override
    public List<String> singletons() {
        return runs.stream().filter(name -> name.startsWith(SINGLETON)).toList();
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

    /** Returns the loader of the process's actor library. Objects of different loaders are never equal. */
    public ClassLoader loader() {
        return members.getClass().getClassLoader();
    }

    /** Returns the number of members that are up and reachable. */
    long reachableMembers() {
        return members.reachable();
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        if (members.exists()) {
            field.accept("members", members.describe());
        }
        if (downing != null) {
            field.accept("resolver", downing.toString());
        }
        if (!runs.isEmpty()) {
            field.accept("runs", runs);
        }
    }

    @Override
    public String describeChange(String field, List<String> removed, List<String> added) {
        Stream<String> clauses = switch (field) {
            case "resolver" -> Stream.ofNullable(downing).map(DowningDecision::words);
            case "runs" -> Stream.concat(removed.stream().map("stops the "::concat),
                    added.stream().map("starts the "::concat));
            default -> Stream.concat(
                    added.stream().map(member -> "sees " + nameOf(member) + " as " + changeOf(member, removed)),
                    removed.stream().map(ClusterView::nameOf)
                            .filter(name -> added.stream().map(ClusterView::nameOf).noneMatch(name::equals))
                            .map(name -> "removes " + name + " from its cluster"));
        };
        return clauses.collect(Collectors.joining(", "));
    }

    /** Returns the node's name in a text such as {@code n1 Up unreachable}. */
    private static String nameOf(String member) {
        return member.split(" ")[0];
    }

    private static String changeOf(String member, List<String> before) {
        if (before.contains(member + " unreachable")) {
            return "reachable again";
        }
        return before.contains(member.replace(" unreachable", "")) ? "unreachable" : member.split(" ")[1];
    }
}

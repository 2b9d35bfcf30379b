package dev.heddle.system.cluster;

import dev.heddle.harness.world.Stability;
import dev.heddle.system.journal.Database;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The judge of a cluster's {@link Stability} in one execution. */
final class StabilityWatch {
    private final Database database;
    /** The singletons that have ever run. */
    private final Set<String> singletons = new HashSet<>();
    private Set<Placement> placements = Set.of();
    private boolean hasSeenCluster;

    private record Placement(String node, UniqueActor actor) {}

    StabilityWatch(Database database) {
        this.database = database;
    }

    /**
     * Returns the stability since the last call.
     *
     * @param views the views of the running nodes that have started their actor library, by name
     * @param starting true if another node is running, but has yet to start its actor library
     */
    Stability next(Map<String, ClusterView> views, boolean starting, long nowNanos) {
        Set<Placement> before = placements;
        placements = new HashSet<>();
        List<String> running = new ArrayList<>();
        views.forEach((node, view) -> {
            view.runs().forEach(actor -> placements.add(new Placement(node, actor)));
            running.addAll(view.singletons());
            hasSeenCluster |= view.isClustered();
        });
        singletons.addAll(running);
        if (!hasSeenCluster) {
            return Stability.UNKNOWN;
        }
        boolean isWorkInPlace = placements.containsAll(before) && running.containsAll(singletons)
                && !database.leases().hasAbandoned(nowNanos);
        return !starting && isWorkInPlace && haveConverged(views) ? Stability.STABLE : Stability.CHANGING;
    }

    /** Returns true if each member sees exactly the running members, all up and reachable. */
    private static boolean haveConverged(Map<String, ClusterView> views) {
        List<String> members = views.keySet().stream().filter(node -> views.get(node).isClustered()).toList();
        return !members.isEmpty() && members.stream().allMatch(node -> views.get(node).seesExactly(members));
    }
}

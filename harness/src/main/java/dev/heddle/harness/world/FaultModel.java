package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.world.delivery.Node;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The losses that still count towards a system's {@linkplain LossLimit limits}. Servers have none. */
public final class FaultModel {
    private final World world;
    private final Map<NodeLoss, LossLimit> limits = new EnumMap<>(NodeLoss.class);
    private final Map<NodeLoss, Set<Node>> victims = new EnumMap<>(NodeLoss.class);
    /** The last time at which a node was unhealthy or cut off. It is kept only while there are victims. */
    private long disruptedNanos;

    FaultModel(World world, List<LossLimit> stated) {
        this.world = world;
        limits.put(NodeLoss.DISK, LossLimit.ONE_DISK);
        stated.forEach(limit -> limits.put(limit.loss(), limit));
    }

    void clear() {
        victims.clear();
    }

    /** Returns true if a node may suffer a loss now. */
    public boolean allows(Node node, NodeLoss loss) {
        return allows(List.of(node), loss);
    }

    /** Returns true if some nodes may all suffer a loss now. */
    public boolean allows(List<Node> nodes, NodeLoss loss) {
        forgetRecovered();
        LossLimit limit = limits.get(loss);
        return limit == null || Stream.concat(victims.getOrDefault(loss, Set.of()).stream(), nodes.stream())
                .filter(node -> !node.isServer()).distinct().count() <= limit.nodes();
    }

    /** Returns true if all of the application's nodes may ever suffer a loss together. */
    public boolean allowsForAll(NodeLoss loss) {
        LossLimit limit = limits.get(loss);
        return limit == null || world.nodes().stream().filter(node -> !node.isServer()).count() <= limit.nodes();
    }

    /** Returns true if a node may crash now. */
    public boolean allowsCrash(Node node, boolean losesPower) {
        return allows(node, NodeLoss.PROCESS) && (!losesPower || allows(node, NodeLoss.POWER));
    }

    public void recordCrash(Node node, boolean losesPower) {
        record(node, NodeLoss.PROCESS);
        if (losesPower) {
            record(node, NodeLoss.POWER);
        }
    }

    public void record(Node node, NodeLoss loss) {
        if (limits.containsKey(loss) && !node.isServer()) {
            victims.computeIfAbsent(loss, _ -> new LinkedHashSet<>()).add(node);
            disruptedNanos = world.nowNanos();
        }
    }

    /** Keeps track of disruptions, before a step in simulated time. */
    void beforeStep(Action action) {
        if (victims.isEmpty()) {
            return;
        }
        forgetRecovered();
        if (world.nodes().stream().anyMatch(this::isDisrupted)) {
            // Only a step can end a disruption, or notice its end.
            disruptedNanos = action instanceof Intervention timed && timed.action() instanceof Event
                    ? World.EPOCH_NANOS + timed.nanos()
                    : world.time().nextNanos();
        }
    }

    private void forgetRecovered() {
        if (!world.simulated()) {
            return;
        }
        long calmNanos = world.nowNanos() - disruptedNanos;
        victims.keySet().removeIf(loss -> calmNanos >= Objects.requireNonNull(limits.get(loss)).recovery().toNanos());
    }

    private boolean isDisrupted(Node node) {
        if (node.isServer() || node.reserved()) {
            return false;
        }
        return !world.cluster().isHealthy(node.index()) || world.nodes().stream().anyMatch(
                peer -> !peer.isServer() && peer != node && !world.cluster().connected(node.index(), peer.index()));
    }
}

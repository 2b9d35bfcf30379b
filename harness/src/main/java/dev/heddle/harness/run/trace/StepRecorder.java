package dev.heddle.harness.run.trace;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.run.trace.NodeState.DiskUse;
import dev.heddle.harness.run.trace.StepRecord.ClientReply;
import dev.heddle.harness.run.trace.StepRecord.Output;
import dev.heddle.harness.run.trace.StepRecord.Uncaught;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Handover;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A recorder that turns the steps of one execution into records. Renders values immediately, before they can change.
 */
final class StepRecorder {
    private final Map<String, NodeState> states = new HashMap<>();
    private int sentBefore;
    private int repliesBefore;
    private long suspensionsBefore;

    /** Returns the record of the step that has just happened. */
    StepRecord record(Action action, World world) {
        History history = world.history();
        Event event = At.plain(action.toEvent());
        if (event instanceof Command command && !history.isCurrentChosen()) {
            // Recovery phase queries never appear in a schedule, so their secrets need not be restorable.
            event = new Command(command.client(), command.node(), Secrets.mask(command.text()));
        }
        // In simulated time, a delivery counts as automatic even if it was the target of a fault that never took
        // effect.
        boolean isTimedDelivery = world.simulated() && !(event instanceof Event.External);
        boolean chosen = history.isCurrentChosen() && !isTimedDelivery;
        NodeChange node = world.acted() < 0 ? null : change(world.nodes().get(world.acted()), world.cluster());
        List<Handover> sent = history.created().subList(sentBefore, history.created().size()).stream()
                .map(pending -> (Handover) pending.toEvent())
                .toList();
        sentBefore += sent.size();
        List<ClientReply> replies = history.responses().subList(repliesBefore, history.responses().size()).stream()
                .map(r -> new ClientReply(r.from().name(), r.client().name(), StableText.of(r.text())))
                .toList();
        repliesBefore += replies.size();
        boolean suspended = world.threads().suspensions() > suspensionsBefore;
        suspensionsBefore = world.threads().suspensions();
        Output output = new Output(sent, replies, world.log().lines(), uncaught(world.cluster().failure()), suspended);
        long nanos = chosen && action instanceof Intervention timed ? timed.nanos() : elapsedNanos(world);
        return new StepRecord(event, nanos, chosen, node, output, cuts(world.nodes(), world.network()));
    }

    private static long elapsedNanos(World world) {
        return world.simulated() ? world.nowNanos() - World.EPOCH_NANOS : Event.UNTIMED;
    }

    private static @Nullable Uncaught uncaught(@Nullable Failure failure) {
        return failure == null ? null : new Uncaught(
                failure.actor(), StableText.of(failure.cause()) + CauseChain.causes(failure.cause(), StableText::of));
    }

    private NodeChange change(Node node, Cluster cluster) {
        NodeState before = states.get(node.name());
        NodeView view = cluster.view(node.index());
        Map<String, String> fields = new LinkedHashMap<>();
        if (view != null) {
            view.fields((field, value) -> fields.put(field, Secrets.mask(field, cluster.text(value))));
        } else if (before != null) {
            fields.putAll(before.fields());
        }
        DiskUse disk = new DiskUse(node.disk().writtenCount(), node.disk().syncedCount());
        NodeState after = new NodeState(node.up(), view != null, fields, disk);
        states.put(node.name(), after);
        return new NodeChange(node.name(), before, after);
    }

    private static List<String> cuts(List<Node> nodes, Network network) {
        if (network.cuts() == 0) {
            return List.of();
        }
        List<String> cuts = new ArrayList<>();
        for (Node from : nodes) {
            for (Node to : nodes) {
                if (from != to && network.isCut(from, to)) {
                    cuts.add(from.name() + " -> " + to.name());
                }
            }
        }
        return cuts;
    }
}

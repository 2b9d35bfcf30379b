package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.LinkAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.invariant.ConnectedMajority;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Node;
import java.util.BitSet;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A permanent cut of the link from one node to another: neither {@code heal} nor the recovery phase restores it.
 * Fuzzing always leaves a majority of nodes connected in both directions; handwritten schedules need not.
 */
public record Sever(String from, String to) implements LinkAction {
    private static final Move MOVE = new Move.WhileBusy("sever", 0.001, 0.05) {
        @Override
        public int count(World world) {
            return world.size() * (world.size() - 1) - world.network().severed();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Sever one =
                    LinkAction.onLink(world.nodes(), (from, to) -> !world.network().isSevered(from, to), i, Sever::new);
            return one.leavesCore(world) ? one : null;
        }
    };
    public static final FaultKind KIND =
            new FaultKind("sever", LinkAction.verb("sever", Sever::new), MOVE).harsh().inFamily(FaultKind.ISOLATION)
                    .onlyIf(world -> world.size() > 2).actingOn(world -> world.network().wasUsed());

    private boolean leavesCore(World world) {
        Network network = world.network();
        int source = world.requireNode(from).index();
        int target = world.requireNode(to).index();
        BitSet nodes = new BitSet();
        nodes.set(0, world.size());
        return ConnectedMajority.hasMajority(nodes, (one, other) -> !(one == source && other == target)
                && !network.isSevered(world.nodes().get(one), world.nodes().get(other)));
    }

    @Override
    public String line() {
        return "sever " + from + " -> " + to;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the link " + from + " -> " + to + " is cut permanently";
    }

    @Override
    public List<Event> milderForms() {
        return List.of(new PartitionFault.Cut(from, to), new Reset(from, to));
    }

    @Override
    public boolean possible(Network network, Node source, Node target) {
        return !network.isSevered(source, target);
    }

    @Override
    public void applyTo(World world) {
        world.network().sever(world.requireNode(from), world.requireNode(to));
    }
}

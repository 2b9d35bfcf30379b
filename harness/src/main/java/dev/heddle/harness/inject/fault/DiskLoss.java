package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.NodeLoss;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The loss of a crashed node's disk, as when its machine is replaced. It restarts without its files and records. */
public record DiskLoss(String node) implements NodeAction {
    private static final Move MOVE = new Move("disk-loss", 0.005, 0.25) {
        @Override
        public int count(World world) {
            return world.size() - world.nodeSet().upCount();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            DiskLoss loss = new DiskLoss(world.nodeSet().thatIs(false, i).name());
            return loss.possible(world) ? loss : null;
        }
    };

    public static final FaultKind KIND =
            new FaultKind("disk-loss", new Verb("lose-disk n1", (form, rest) -> new DiskLoss(form.name(rest))), MOVE)
                    .after(Crash.KIND).byzantine().inFamily(Crash.KIND.id())
                    .actingOn(world -> world.nodes().stream().anyMatch(node -> node.disk().wasUsed()));

    @Override
    public String line() {
        return "lose-disk " + node;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " loses its disk";
    }

    @Override
    public boolean possible(Node own) {
        return !own.up() && !own.isServer() && own.disk().wasUsed();
    }

    @Override
    public boolean possible(World world) {
        return NodeAction.super.possible(world) && world.faultModel().allows(world.requireNode(node), NodeLoss.DISK);
    }

    @Override
    public void applyTo(World world, Node own) {
        world.faultModel().record(own, NodeLoss.DISK);
        own.disk().replace();
    }
}

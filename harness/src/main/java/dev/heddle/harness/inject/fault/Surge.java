package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.AppVersion;
import java.util.List;
import java.util.Optional;

/**
 * An upgrade that adds a node before it takes one away, like a Kubernetes deployment with {@code maxSurge: 1}. The
 * system starts without its last node, and the rollout begins by starting that node with the new version.
 */
public final class Surge {
    /** Holds back the node. It has no action of its own, because a rollout {@linkplain #begin chooses} the time. */
    public static final Move MOVE = new Move.WhileBusy("surge", 1, 1) {
        @Override
        public List<Action> beforeBoot(World world, Rng rng) {
            return spare(world).filter(node -> world.simulated() && !node.reserved()).stream()
                    .<Action>map(node -> new ScaleOut.Reserve(node.name())).toList();
        }

        @Override
        public int count(World world) {
            return 0;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            throw new IndexOutOfBoundsException(i);
        }
    };

    /** The fault as listed in {@link Faults}. Its events are those of a scale-out and of an upgrade. */
    public static final FaultKind KIND = new FaultKind("surge", List.of(), List.of(MOVE))
            .harsh().needing(Shutdown.Upgrade.KIND).onlyIf(world -> spare(world).isPresent());

    private Surge() {}

    /** Returns the last node that has two versions, unless it is the only one. */
    private static Optional<Node> spare(World world) {
        return world.nodes().stream().filter(node -> node.deployed() != AppVersion.ONLY).skip(1)
                .reduce((earlier, later) -> later);
    }

    /** Returns the actions that start the held-back node with the new version, or none if no node is held back. */
    public static List<Action> begin(World world) {
        return spare(world).filter(node -> node.reserved() && node.deployed() == AppVersion.OLD)
                .map(node -> List.<Action>of(
                        new Shutdown.Upgrade(node.name(), AppVersion.NEW), new ScaleOut.AddNode(node.name())))
                .orElse(List.of());
    }
}

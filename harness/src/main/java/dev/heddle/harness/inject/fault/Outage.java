package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simultaneous crash of several nodes, as when a rack loses power. A schedule contains a {@link Crash} for each. */
public final class Outage {
    private static final Move MOVE = new Move.WhileBusy("outage", 0.0005, 0.025) {
        @Override
        public int count(World world) {
            return world.nodeSet().upCount() < 2 ? 0 : world.nodeSet().upCount();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Crash first = crashOf(world.nodeSet().thatIs(true, i), world.options());
            return Crash.withinModel(List.of(first), world).stream().findFirst().orElse(null);
        }

        @Override
        public List<Action> atOnce(World world, Action first, Rng rng) {
            List<Crash> others = new ArrayList<>();
            world.nodes().stream().filter(Node::up).map(node -> crashOf(node, world.options())).forEach(others::add);
            others.removeIf(other -> other.node().equals(((Crash) first).node()));
            for (int spared = rng.nextInt(others.size()); spared > 0; spared--) {
                others.remove(rng.nextInt(others.size()));
            }
            others.addFirst((Crash) first);
            return Crash.withinModel(others, world).stream().skip(1).map(Action.class::cast).toList();
        }
    };
    public static final FaultKind KIND =
            new FaultKind("outage", List.of(), List.of(MOVE)).after(Crash.KIND).harsh().inFamily(Crash.KIND.id())
                    .onlyIf(world -> world.size() > 1);

    private Outage() {}

    private static Crash crashOf(Node node, WorldOptions options) {
        return new Crash(node.name(), Crash.canLosePower(node, options));
    }
}

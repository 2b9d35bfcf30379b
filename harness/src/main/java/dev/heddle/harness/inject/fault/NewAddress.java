package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A host that comes back with a different IP address after its next restart, as a pod does. Its hostnames then resolve
 * to the new address.
 */
record NewAddress(String node) implements NodeAction {
    private static final String ID = "new-address";
    private static final int MAX_MOVES = 100;

    private static final Move MOVE = new Move.WhileBusy(ID, 0.05, 1) {
        @Override
        public int count(World world) {
            return world.nodes().get(0).host().isProcess() ? world.size() : 0;
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            NewAddress fault = new NewAddress(world.name(i));
            return fault.possible(world) ? fault : null;
        }
    };

    static final FaultKind KIND =
            new FaultKind(ID, new Verb(ID + " n1", (form, rest) -> new NewAddress(form.name(rest))), MOVE).harsh()
                    .needing(Crash.KIND, Shutdown.KIND).onlyIf(world -> MOVE.count(world) > 0)
                    .actingIf(world -> world.nodes().stream().anyMatch(node -> node.host().moves() > 0));

    @Override
    public String line() {
        return ID + " " + node;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " will have a new IP address after its next restart";
    }

    /** Returns false, because only the restart counts as a server fault. */
    @Override
    public boolean hitsServers(World world) {
        return false;
    }

    @Override
    public boolean possible(Node own) {
        return own.host().isProcess() && !own.host().willMove() && own.host().moves() < MAX_MOVES;
    }

    @Override
    public void applyTo(World world, Node own) {
        own.host().moveAtNextStart();
    }
}

package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.delivery.NodeProcess;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.function.UnaryOperator;

/** A graceful shutdown of a node, as in a rolling update. Requires a {@link NodeProcess}. */
public record Shutdown(String node) implements NodeAction {
    private static final Move MOVE = new Move.WhileBusy("shutdown", 0.0005, 0.025) {
        @Override
        public int count(World world) {
            return world.upCount() > 0 && canShutDown(world.nodeThatIs(true, 0)) ? world.upCount() : 0;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return new Shutdown(world.nodeThatIs(true, i).name());
        }
    };
    public static final FaultKind KIND =
            new FaultKind("shutdown", new Verb("shutdown n1", (form, rest) -> new Shutdown(form.name(rest))), MOVE);

    private static boolean canShutDown(Node node) {
        return node.handle() instanceof NodeProcess;
    }

    @Override
    public String line() {
        return "shutdown " + node;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " is asked to shut down";
    }

    @Override
    public boolean possible(Node own) {
        return own.up() && canShutDown(own);
    }

    @Override
    public void applyTo(World world, Node own) {
        ((NodeProcess) own.handle()).shutDown();
    }
}

package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Restart of a crashed node from its durable state. */
public record Recover(String node) implements NodeAction {
    static final Move MOVE = new Move.Repair("recover", 0.01, 0.5) {
        @Override
        public List<Event> insertions(List<String> nodes) {
            return nodes.stream().<Event>map(Recover::new).toList();
        }

        @Override
        public int count(World world) {
            return world.size() - world.nodeSet().upCount();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Node node = world.nodeSet().thatIs(false, i);
            return node.reserved() ? null : new Recover(node.name());
        }
    };
    static final Verb VERB = new Verb("recover n1", (form, rest) -> new Recover(form.name(rest)));

    @Override
    public String line() {
        return "recover " + node;
    }

    @Override
    public boolean isRepair() {
        return true;
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " restarts";
    }

    @Override
    public boolean ends(Event earlier) {
        return (earlier instanceof Crash || earlier instanceof CrashPoint) && earlier.nodes().contains(node);
    }

    @Override
    public boolean possible(Node own) {
        return !own.up() && own.incarnation() > 0;
    }

    @Override
    public void applyTo(World world, Node own) {
        world.operator().start(own);
    }

    @Override
    public boolean hitsServers(World world) {
        return false;
    }
}

package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.function.UnaryOperator;

/** A fault that starts a system without some of its nodes and adds them later. Exists only in simulated time. */
public final class ScaleOut {
    private static final Move MOVE = new Move.Repair("scale-out", 0.005, 0.25) {
        // Holds back one or more of the highest-numbered application nodes, to be started later.
        @Override
        public List<Action> beforeBoot(World world, Rng rng) {
            List<Node> nodes = reservable(world.nodes());
            if (!world.simulated() || nodes.isEmpty()) {
                return List.of();
            }
            return nodes.stream().skip(rng.nextInt(nodes.size())).filter(node -> !node.reserved())
                    .<Action>map(node -> new Reserve(node.name())).toList();
        }

        @Override
        public int count(World world) {
            return world.nodeSet().upCount() == world.size() ? 0 : reserved(world.nodes()).size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return new AddNode(reserved(world.nodes()).get(i).name());
        }
    };

    /** The fault as listed in {@link Faults}. */
    public static final FaultKind KIND = new FaultKind(
            "scale-out",
            List.of(new Verb("reserve n3", (form, rest) -> new Reserve(form.name(rest))),
                    new Verb("add n3", (form, rest) -> new AddNode(form.name(rest)))),
            List.of(MOVE))
            .harsh().onlyIf(ScaleOut::canAddNode);

    private ScaleOut() {}

    private static boolean canAddNode(World world) {
        List<Node> candidates = world.nodeSet().isBooting() ? reservable(world.nodes()) : reserved(world.nodes());
        return !candidates.isEmpty();
    }

    /**
     * Returns all nodes but the servers and the application's first node, because a cluster needs its first seed node.
     */
    private static List<Node> reservable(List<Node> nodes) {
        return nodes.stream().filter(node -> !node.isServer()).skip(1).toList();
    }

    private static List<Node> reserved(List<Node> nodes) {
        return nodes.stream().filter(Node::reserved).toList();
    }

    /** An event that keeps a node from starting with the other nodes. */
    public record Reserve(String node) implements NodeAction {
        @Override
        public String line() {
            return "reserve " + node;
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return "the system starts without " + node;
        }

        @Override
        public boolean possible(Node own) {
            return own.incarnation() == 0 && !own.reserved();
        }

        @Override
        public boolean possible(World world) {
            return NodeAction.super.possible(world) && reservable(world.nodes()).contains(world.node(node));
        }

        @Override
        public String blockedReason(World world) {
            Node own = world.node(node);
            return own != null && own.isServer()
                    ? "a server cannot be reserved"
                    : "'reserve' must be at 0s, before all other events;"
                            + " it cannot be repeated or applied to the first node";
        }

        @Override
        public void applyTo(World world, Node own) {
            own.reserve();
            world.port().marks().addWhile(own, Harm.DISRUPTION, own::reserved);
        }
    }

    /** The first start of a reserved node. */
    record AddNode(String node) implements NodeAction {
        @Override
        public String line() {
            return "add " + node;
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return node + " is added";
        }

        @Override
        public boolean ends(Event earlier) {
            return earlier.equals(new Reserve(node));
        }

        @Override
        public boolean possible(Node own) {
            return own.reserved();
        }

        @Override
        public String blockedReason(World world) {
            return node + " has already started; a node can be added only once, after 'at 0s reserve " + node + "'";
        }

        @Override
        public void applyTo(World world, Node own) {
            world.operator().start(own);
        }
    }
}

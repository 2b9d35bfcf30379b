package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeSet;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.NodeProcess;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A graceful shutdown of a node, as in a rolling update. Requires a {@link NodeProcess}. */
public record Shutdown(String node) implements NodeAction {
    /** The fewest nodes of a system that may count on keeping one of them running. */
    public static final int MIN_CLUSTER_NODES = 3;

    private static final Move MOVE = new Move.WhileBusy("shutdown", 0.0005, 0.025) {
        @Override
        public int count(World world) {
            NodeSet nodes = world.nodeSet();
            return nodes.upCount() > 0 && canShutDown(nodes.thatIs(true, 0)) ? nodes.upCount() : 0;
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Shutdown fault = new Shutdown(world.nodeSet().thatIs(true, i).name());
            return fault.possible(world) ? fault : null;
        }
    };
    public static final FaultKind KIND =
            new FaultKind("shutdown", new Verb("shutdown n1", (form, rest) -> new Shutdown(form.name(rest))), MOVE)
                    .onlyIf(world -> world.nodes().stream().anyMatch(Shutdown::canShutDown));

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

    /** Returns true if the node is the last of a cluster that still serves. */
    private boolean isLastServing(World world) {
        List<Node> replicas = world.nodes().stream().filter(one -> !one.isServer() && !one.reserved()).toList();
        return replicas.size() >= MIN_CLUSTER_NODES
                && replicas.stream().filter(world::isReady).map(Node::name).toList().equals(List.of(node));
    }

    @Override
    public void applyTo(World world, Node own) {
        if (isLastServing(world)) {
            world.port().marks().add(own, Harm.LAST_SHUTDOWN);
        }
        NodeProcess process = (NodeProcess) Objects.requireNonNull(own.handle());
        process.shutDown();
    }

    /** A shutdown after which the node restarts with a different version. A node that is down stays down. */
    public record Upgrade(String node, AppVersion version) implements NodeAction {
        public static final Move FORWARD = move("upgrade", AppVersion.NEW);
        public static final Move BACK = move("roll-back", AppVersion.OLD);
        public static final FaultKind KIND = new FaultKind(
                "upgrade",
                List.of(new Verb("upgrade n1", (form, rest) -> new Upgrade(form.name(rest), AppVersion.NEW)),
                        new Verb("roll-back n1", (form, rest) -> new Upgrade(form.name(rest), AppVersion.OLD))),
                List.of(FORWARD, BACK))
                .harsh().onlyIf(world -> world.nodes().stream().anyMatch(node -> node.deployed() != AppVersion.ONLY));

        /** Returns a {@link Move} with zero weight, because a rolling update chooses these actions in a fixed order. */
        private static Move move(String name, AppVersion version) {
            return new Move.WhileBusy(name, 0, 0) {
                @Override
                public int count(World world) {
                    return candidates(world).size();
                }

                @Override
                public Action at(World world, int i, Rng rng) {
                    return candidates(world).get(i);
                }

                private List<Upgrade> candidates(World world) {
                    return world.nodes().stream().map(node -> new Upgrade(node.name(), version))
                            .filter(upgrade -> upgrade.possible(world)).toList();
                }
            };
        }

        @Override
        public String line() {
            return (version == AppVersion.NEW ? FORWARD : BACK).name() + " " + node;
        }

        @Override
        public String words(UnaryOperator<String> shown) {
            return node + (version == AppVersion.NEW ? " is upgraded to " : " is rolled back to ") + version.words();
        }

        @Override
        public boolean possible(Node own) {
            return own.deployed() != AppVersion.ONLY && own.deployed() != version;
        }

        @Override
        public String blockedReason(World world) {
            return node + " has only one version, or " + version.words() + " is already deployed on it";
        }

        @Override
        public void applyTo(World world, Node own) {
            own.deploy(version);
            if (own.handle() instanceof NodeProcess process) {
                process.shutDown();
            }
        }
    }
}

package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Crash of a node, which loses its volatile state and unsynced records.
 *
 * @param losesPower false if the process is killed, so that its files are kept and its connections are reset; true if
 *     the machine loses power, so that unsynced file changes may be lost and the connections go silent
 */
public record Crash(String node, boolean losesPower) implements NodeAction {
    /** The suffix that marks a crash line as a power loss. */
    static final String POWER_LOSS = " with power loss";

    private static final Move KILL = new Move.WhileBusy("crash", 0.0005, 0.025) {
        @Override
        public List<Event> insertions(List<String> nodes) {
            return nodes.stream().<Event>map(Crash::new).toList();
        }

        @Override
        public int count(World world) {
            return world.nodeSet().upCount();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return new Crash(world.nodeSet().thatIs(true, i).name());
        }

        @Override
        public ExternalAction before(Pending call, Rng rng) {
            return new Crash(call.caller().name());
        }
    };

    public static final Move LOSE_POWER = new Move.WhileBusy("power-loss", 0.0005, 0.025) {
        @Override
        public int count(World world) {
            int count = 0;
            for (int i = 0; i < world.size(); i++) {
                count += canLosePower(world.nodes().get(i), world.options()) ? 1 : 0;
            }
            return count;
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            List<Node> nodes = world.nodes().stream().filter(node -> canLosePower(node, world.options())).toList();
            return new Crash(nodes.get(i).name(), true);
        }
    };

    public static final FaultKind KIND = new FaultKind(
            "crash",
            List.of(new Verb("crash n1", Crash::read), Recover.VERB),
            List.of(KILL, LOSE_POWER, CrashPoint.KILL, CrashPoint.LOSE_POWER, Recover.MOVE));

    /** Creates a crash that kills the node's process. */
    public Crash(String node) {
        this(node, false);
    }

    static boolean canLosePower(Node node, WorldOptions options) {
        return node.up() && node.dependsOnPower() && options.serverFaults().allowPowerLoss(node);
    }

    private static Event read(Form form, String line) {
        boolean losesPower = line.endsWith(POWER_LOSS);
        String rest = losesPower ? line.substring(0, line.length() - POWER_LOSS.length()) : line;
        return rest.indexOf(' ') < 0 ? new Crash(form.name(rest), losesPower) : CrashPoint.read(rest, losesPower);
    }

    @Override
    public String line() {
        return "crash " + node + (losesPower ? POWER_LOSS : "");
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + (losesPower ? " loses power" : " crashes");
    }

    @Override
    public List<Event> milderForms() {
        return losesPower ? List.of(new Crash(node)) : List.of();
    }

    @Override
    public ExternalAction repair() {
        return new Recover(node);
    }

    @Override
    public boolean possible(Node own) {
        return own.up();
    }

    @Override
    public boolean possible(World world) {
        return NodeAction.super.possible(world) && !isForbidden(world);
    }

    @Override
    public @Nullable String blockedReason(World world) {
        return isForbidden(world)
                ? "power loss on a server requires Scenario.serversLosePower()"
                : NodeAction.super.blockedReason(world);
    }

    private boolean isForbidden(World world) {
        Node own = world.node(node);
        return losesPower && own != null && !world.options().serverFaults().allowPowerLoss(own);
    }

    @Override
    public void applyTo(World world, Node own) {
        if (losesPower) {
            own.losePower();
        }
        world.operator().crash(own);
    }
}

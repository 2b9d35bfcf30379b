package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.NodeAction;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Form;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.NodeLoss;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import java.util.ArrayList;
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

    public static final Move KILL = new Move.WhileBusy("crash", 0.0005, 0.025) {
        @Override
        public List<Event> insertions(List<String> nodes) {
            return nodes.stream().<Event>map(Crash::new).toList();
        }

        @Override
        public int count(World world) {
            return world.nodeSet().upCount();
        }

        @Override
        public @Nullable Action at(World world, int i, Rng rng) {
            Crash crash = new Crash(world.nodeSet().thatIs(true, i).name());
            return crash.possible(world) ? crash : null;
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
        public @Nullable Action at(World world, int i, Rng rng) {
            List<Node> nodes = world.nodes().stream().filter(node -> canLosePower(node, world.options())).toList();
            Crash crash = new Crash(nodes.get(i).name(), true);
            return crash.possible(world) ? crash : null;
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

    /** Returns simultaneous crashes within the fault model. A power loss beyond it only kills the process. */
    public static List<Crash> withinModel(List<Crash> crashes, World world) {
        List<Crash> kept = new ArrayList<>();
        List<Node> crashing = new ArrayList<>();
        List<Node> losingPower = new ArrayList<>();
        for (Crash crash : crashes) {
            Node node = world.requireNode(crash.node);
            if (admits(crashing, node, NodeLoss.PROCESS, world)) {
                kept.add(new Crash(crash.node, crash.losesPower && admits(losingPower, node, NodeLoss.POWER, world)));
            }
        }
        return kept;
    }

    /** Adds a node to the victims of a loss, if the fault model has room for it. */
    private static boolean admits(List<Node> victims, Node node, NodeLoss loss, World world) {
        victims.add(node);
        boolean isAllowed = world.faultModel().allows(victims, loss);
        if (!isAllowed) {
            victims.removeLast();
        }
        return isAllowed;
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
        return NodeAction.super.possible(world) && !isForbidden(world) && !exceedsModel(world);
    }

    @Override
    public @Nullable String blockedReason(World world) {
        if (isForbidden(world)) {
            return "power loss on a server requires Scenario.serversLosePower()";
        }
        return exceedsModel(world) ? "it would exceed the scenario's atMost(…)" : NodeAction.super.blockedReason(world);
    }

    private boolean exceedsModel(World world) {
        Node own = world.node(node);
        return own != null && !world.faultModel().allowsCrash(own, losesPower);
    }

    private boolean isForbidden(World world) {
        Node own = world.node(node);
        return losesPower && own != null && !world.options().serverFaults().allowPowerLoss(own);
    }

    @Override
    public void applyTo(World world, Node own) {
        world.faultModel().recordCrash(own, losesPower);
        if (losesPower) {
            own.losePower();
        }
        world.operator().crash(own);
    }
}

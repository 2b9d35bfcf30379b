package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The serious faults that a {@link Nemesis} has injected and not yet repaired, and the choice of further ones. */
final class OpenFaults {
    /** The faults that take a node or a link away. */
    static final List<FaultKind> SERIOUS =
            List.of(Crash.KIND, Outage.KIND, Shutdown.KIND, PartitionFault.KIND, Faults.PAUSE);

    private final World world;
    private final FuzzSettings settings;
    private final Rng rng;
    private final FaultTurns turns;
    private final List<VictimChoice> victimChoices = new ArrayList<>();
    private final boolean sparesClients;

    /** The kind of each open fault, in the order of injection. */
    private final Map<ExternalAction, FaultKind> open = new LinkedHashMap<>();

    OpenFaults(World world, FuzzSettings settings, Rng rng) {
        this.world = world;
        this.settings = settings;
        this.rng = rng;
        turns = new FaultTurns(settings, rng);
        victimChoices.addAll(rng.subset(List.of(VictimChoice.values())));
        victimChoices.add(rng.chance(Profile.OFTEN) ? VictimChoice.LEADER : VictimChoice.ANY_ONE);
        sparesClients = rng.chance(Profile.MOSTLY);
    }

    /**
     * Returns the events of a new fault, or an empty list if none is possible.
     *
     * @param length the duration of a fault that ends by itself
     */
    List<ExternalAction> begin(FaultKind kind, Duration length) {
        return begin(kind, List.of()).stream().map(fault -> fault.lasting(Math.max(1, length.toMillis()))).toList();
    }

    /** Returns the events of a fault like the latest that a repair ends, but aimed at other nodes. May be empty. */
    List<ExternalAction> beginElsewhere(ExternalAction repair) {
        List<ExternalAction> ended = endedBy(repair);
        FaultKind kind = Objects.requireNonNull(open.get(ended.getLast()));
        return begin(kind, ended.stream().flatMap(fault -> fault.victims().stream()).toList());
    }

    private List<ExternalAction> begin(FaultKind kind, List<String> spared) {
        List<Move> forms = kind.moves().stream().filter(Move.WhileBusy.class::isInstance)
                .filter(move -> settings.allows(move.name()) && move.count(world) > 0).toList();
        // As in a rolling update, the next shutdown waits for the last node to be back.
        if (forms.isEmpty() || (kind == Shutdown.KIND && !world.isServing())) {
            return List.of();
        }
        Move form = rng.pick(forms);
        return add(choose(kind, form, spared), kind, form.name());
    }

    /** Returns a fault that another source has chosen, or nothing if it is not possible. */
    List<ExternalAction> add(ExternalAction fault, FaultKind kind) {
        return add(List.of(fault), kind, kind.id());
    }

    /** Returns the crashes of as many of some nodes as may crash. */
    List<ExternalAction> kill(List<Node> nodes) {
        boolean isAllowed = settings.enables((nodes.size() < 2 ? Crash.KIND : Outage.KIND).id());
        return add(nodes.stream().filter(_ -> isAllowed).<ExternalAction>map(node -> new Crash(node.name())).toList(),
                Crash.KIND, Crash.KIND.id());
    }

    /** Records that a node has crashed within a step. */
    void crashed(Node node) {
        world.history().choseFault(CrashPoint.KILL.name());
        open.put(new Crash(node.name()), Crash.KIND);
    }

    private List<ExternalAction> add(List<ExternalAction> chosen, FaultKind kind, String move) {
        List<Crash> crashes = chosen.stream().filter(Crash.class::isInstance).map(Crash.class::cast).toList();
        List<? extends ExternalAction> allowed = crashes.isEmpty() ? chosen : Crash.withinModel(crashes, world);
        List<ExternalAction> faults = allowed.stream().map(ExternalAction.class::cast)
                .filter(fault -> fault.possible(world) && !open.containsKey(fault)).toList();
        if (!faults.isEmpty()) {
            world.history().choseFault(move);
        }
        faults.stream().filter(fault -> fault.repair() != null).forEach(fault -> open.put(fault, kind));
        return faults;
    }

    private List<ExternalAction> choose(FaultKind kind, Move form, List<String> spared) {
        if (VictimChoice.replicas(world).size() < 2) {
            return drawAny(form);
        }
        if (world.nodes().stream().noneMatch(node -> node.isServer() && !node.isClient())) {
            return aim(kind, form, spared);
        }
        // This draw gives the servers their share, and it also reaches the links between them and the application.
        List<ExternalAction> drawn = drawAny(form);
        if (drawn.isEmpty() || drawn.get(0).hitsServers(world)) {
            return drawn;
        }
        return rng.chance(Profile.OFTEN) ? drawn : aim(kind, form, spared);
    }

    private List<ExternalAction> drawAny(Move form) {
        return turns.draw(form, form.count(world), world).stream().map(ExternalAction.class::cast).toList();
    }

    private List<ExternalAction> aim(FaultKind kind, Move form, List<String> spared) {
        List<Node> candidates =
                VictimChoice.replicas(world).stream().filter(node -> node.up() && !spared.contains(node.name()))
                        .toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        List<Node> victims = drawVictims(kind, candidates);
        if (kind == PartitionFault.KIND) {
            return form == PartitionFault.SPLIT ? partition(victims) : cutSomeLinks(victims.get(0));
        }
        boolean losesPower = kind == Outage.KIND
                ? settings.allows(Crash.LOSE_POWER.name()) && rng.chance(Profile.OFTEN)
                : form == Crash.LOSE_POWER;
        return victims.stream().map(node -> hit(kind, node, losesPower)).toList();
    }

    private List<Node> drawVictims(FaultKind kind, List<Node> candidates) {
        List<Node> leaders = world.leadership().leaders();
        if (kind == Outage.KIND) {
            return rng.pick(List.of(VictimChoice.ALL, VictimChoice.ANY_SUBSET)).draw(candidates, leaders, rng);
        }
        VictimChoice choice = rng.pick(victimChoices);
        List<Node> victims = choice.draw(candidates, leaders, rng);
        boolean stopsCluster =
                kind == Shutdown.KIND && choice == VictimChoice.ALL && victims.size() >= Shutdown.MIN_CLUSTER_NODES;
        boolean mayHitSeveral = kind == PartitionFault.KIND || kind == Faults.PAUSE || stopsCluster;
        return mayHitSeveral ? victims : victims.subList(0, 1);
    }

    private static ExternalAction hit(FaultKind kind, Node node, boolean losesPower) {
        if (kind == Faults.PAUSE) {
            return Faults.pause(node.name(), Duration.ZERO);
        }
        return kind == Shutdown.KIND
                ? new Shutdown(node.name())
                : new Crash(node.name(), losesPower && node.dependsOnPower());
    }

    /** Separates the victims from the other nodes. If there are no others, each victim is alone. */
    private List<ExternalAction> partition(List<Node> victims) {
        List<Node> others = VictimChoice.replicas(world).stream().filter(node -> !victims.contains(node)).toList();
        List<List<String>> groups = new ArrayList<>();
        if (others.isEmpty()) {
            VictimChoice.replicas(world).forEach(node -> groups.add(names(Stream.of(node))));
        } else {
            groups.add(names(VictimChoice.replicas(world).stream().filter(victims::contains)));
            groups.add(names(others.stream()));
        }
        if (!sparesClients) {
            world.nodes().stream().filter(Node::isClient).forEach(client -> rng.pick(groups).add(client.name()));
        }
        return List.of(new PartitionFault.Partition(groups));
    }

    private static List<String> names(Stream<Node> nodes) {
        return new ArrayList<>(nodes.map(Node::name).toList());
    }

    /** Cuts a node off from some peers, in one direction or both (Alquraan et al., OSDI 2018). */
    private List<ExternalAction> cutSomeLinks(Node victim) {
        List<Node> others = VictimChoice.replicas(world).stream().filter(node -> node != victim).toList();
        List<Node> peers = VictimChoice.ANY_SUBSET.draw(others, List.of(), rng);
        boolean cutsBothWays = rng.chance(Profile.OFTEN);
        if (!cutsBothWays && rng.chance(Profile.OFTEN)) {
            // The node becomes deaf or mute.
            peers = others;
        }
        boolean cutsInbound = rng.chance(0.5);
        List<ExternalAction> cuts = new ArrayList<>();
        for (Node peer : peers) {
            if (cutsBothWays || cutsInbound) {
                cuts.add(new PartitionFault.Cut(peer.name(), victim.name()));
            }
            if (cutsBothWays || !cutsInbound) {
                cuts.add(new PartitionFault.Cut(victim.name(), peer.name()));
            }
        }
        return cuts;
    }

    private List<ExternalAction> endedBy(ExternalAction repair) {
        return open.keySet().stream().filter(fault -> repair.equals(fault.repair())).toList();
    }

    private boolean isRepairable(ExternalAction fault) {
        ExternalAction repair = Objects.requireNonNull(fault.repair());
        boolean isAllowed = repair instanceof Recover ? settings.restarts() : settings.allows(PartitionFault.HEAL_MOVE);
        return isAllowed && repair.possible(world);
    }

    /** Returns the repairs that are possible now. One of them heals all links. */
    List<ExternalAction> repairs() {
        return open.keySet().stream().filter(this::isRepairable).map(fault -> Objects.requireNonNull(fault.repair()))
                .distinct().toList();
    }

    /** Returns the events that end the faults for which a repair was chosen earlier. */
    List<ExternalAction> repair(ExternalAction repair, List<ExternalAction> spared) {
        endedBy(repair).stream().filter(fault -> !spared.contains(fault)).forEach(open::remove);
        // Healing is all or nothing, so the links that are to stay cut are cut again.
        return Stream.concat(Stream.of(repair), endedBy(repair).stream()).toList();
    }
}

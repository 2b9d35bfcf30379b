package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.inject.fault.DiskLoss;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.search.strategy.CrashTrap.Count;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The faults that a {@link Nemesis} aims at a node's recovery: after its restart, after a change of leader, or in a
 * snapshot. A recovery changes several files and tells its peers, and is safe only if it does so in the right order
 * (Gunawi et al., NSDI 2011). Its steps take milliseconds, so faults at random times miss them.
 *
 * <p>A half-recovered node does harm only if the others rely on it. So another node may fail as it restarts, and the
 * nodes that saw its recovery may give way to those that did not.
 */
final class RecoveryFaults {
    private static final double EVEN = 0.5;
    private static final List<Count> IN_RECOVERY = List.of(Count.WRITE, Count.RENAME, Count.SYNC, Count.SEND);

    private final World world;
    private final FuzzSettings settings;
    private final OpenFaults faults;
    private final Rng rng;
    private final boolean setsTraps;
    private final double stallRate;
    private final double slowDiskRate;
    private Optional<CrashTrap> trap = Optional.empty();
    /** The time of the latest change or election. A change is chosen before the clock gets there. */
    private long changeNanos;

    RecoveryFaults(World world, FuzzSettings settings, OpenFaults faults, Rng rng) {
        this.world = world;
        this.settings = settings;
        this.faults = faults;
        this.rng = rng;
        boolean hitsApplication = world.options().serverFaults().share() < 1;
        setsTraps = settings.faults().contains(Crash.KIND) && settings.restarts() && rng.chance(Profile.MOSTLY)
                && hitsApplication;
        stallRate = rng.chance(Profile.RARELY) && hitsApplication ? Profile.RARELY : 0;
        slowDiskRate = rng.chance(Profile.OFTEN) && hitsApplication ? Profile.RARELY : 0;
    }

    /** Lets the trap watch the next step. Returns its node if it has crashed in the last one. */
    Optional<Node> plan(Agenda agenda) {
        Optional<Node> victim = trap.filter(CrashTrap::hasHit).map(CrashTrap::node);
        victim.ifPresent(faults::crashed);
        trap = trap.filter(set -> !set.isOver());
        trap.ifPresent(set -> set.plan(agenda));
        return victim;
    }

    void stop() {
        trap = Optional.empty();
    }

    /** Returns the events of a change, together with the faults for the recovery that it causes. */
    List<ExternalAction> accompany(List<ExternalAction> change, long nanos) {
        changeNanos = nanos;
        Optional<Node> restarting = change.stream().filter(Recover.class::isInstance)
                .map(recover -> world.requireNode(recover.nodes().getFirst())).filter(this::hasState).findFirst();
        if (restarting.isPresent()) {
            return Stream.concat(beforeRestart(restarting.get()).stream(), change.stream()).toList();
        }
        List<String> victims = change.stream().flatMap(event -> event.victims().stream()).toList();
        List<Node> others = running().stream().filter(node -> !victims.contains(node.name())).toList();
        if (change.stream().anyMatch(Command.class::isInstance)) {
            // The operator may have asked for a snapshot, or for another leader.
            mayAim(running(), List.of(Count.values()), Profile.RARELY);
        } else if (!change.isEmpty() && settings.enables(Faults.SLOW_DISK.id()) && rng.chance(slowDiskRate)) {
            return Stream.concat(change.stream(), slowDownDisk(others).stream()).toList();
        } else if (!change.isEmpty()) {
            mayAim(others, List.of(Count.WRITE, Count.RENAME, Count.SYNC, Count.WRITE_IN_STEP), Profile.RARELY);
        }
        return change;
    }

    /** Slows down a node that has to take over. It may then tell its peers of writes that are not durable yet. */
    private List<ExternalAction> slowDownDisk(List<Node> survivors) {
        List<Node> candidates = survivors.stream().filter(node -> node.disk().hasFiles()).toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        Node node = rng.pick(candidates);
        mayAim(List.of(node), List.of(Count.SEND), Profile.OFTEN);
        long millis = TimeUnit.NANOSECONDS.toMillis((long) Profile.MOMENT_NANOS.next(rng));
        return faults.add(Faults.slowDisk(node.name(), Duration.ofMillis(millis)), Faults.SLOW_DISK);
    }

    void afterElection() {
        changeNanos = world.nowNanos();
        mayAim(running(), IN_RECOVERY, Profile.RARELY);
    }

    /** A node without durable state has nothing to leave half done. */
    private boolean hasState(Node node) {
        return !node.isServer() && node.disk().wasUsed();
    }

    private List<Node> running() {
        return VictimChoice.replicas(world).stream().filter(Node::up).toList();
    }

    private List<ExternalAction> beforeRestart(Node node) {
        List<ExternalAction> events = new ArrayList<>();
        if (settings.enables(DiskLoss.KIND.id()) && rng.chance(Profile.RARELY)) {
            events.addAll(faults.add(new DiskLoss(node.name()), DiskLoss.KIND));
        }
        if (setsTraps) {
            stop();
        }
        boolean isAimed = mayAim(List.of(node), IN_RECOVERY, Profile.MOSTLY);
        boolean isLastToReturn = running().size() == VictimChoice.replicas(world).size() - 1;
        if (isAimed && isLastToReturn && running().size() > 1 && rng.chance(EVEN)) {
            events.addAll(faults.kill(List.of(rng.pick(running()))));
        }
        return events;
    }

    /** Returns true if it has set a trap for one of some nodes. */
    private boolean mayAim(List<Node> nodes, List<Count> counts, double probability) {
        List<Node> candidates = nodes.stream().filter(this::hasState).toList();
        if (!setsTraps || trap.isPresent() || candidates.isEmpty() || !rng.chance(probability)) {
            return false;
        }
        Node node = rng.pick(candidates);
        Count count = rng.pick(counts.stream().filter(one -> one != Count.RENAME || node.disk().hasFiles()).toList());
        // A crash after a send falls between two steps.
        Move kill = count == Count.SEND ? Crash.KILL : CrashPoint.KILL;
        Move powerLoss = count == Count.SEND ? Crash.LOSE_POWER : CrashPoint.LOSE_POWER;
        boolean losesPower = node.dependsOnPower() && settings.allows(powerLoss.name()) && rng.chance(EVEN);
        if (!losesPower && !settings.allows(kill.name())) {
            return false;
        }
        trap = Optional.of(new CrashTrap(world, node, count, losesPower, changeNanos, rng));
        return true;
    }

    /** Returns the change that follows a trap's crash: the node restarts, perhaps with all others that are down. */
    List<ExternalAction> afterCrashOf(Node victim, long nanos) {
        List<ExternalAction> restarts = faults.repairs().stream().filter(Recover.class::isInstance).toList();
        boolean replacesPeers = restarts.size() > 1 && rng.chance(Profile.OFTEN);
        List<ExternalAction> events = new ArrayList<>(replacesPeers ? faults.kill(running()) : List.of());
        restarts.stream().filter(restart -> replacesPeers || restart.nodes().contains(victim.name()))
                .forEach(restart -> events.addAll(faults.repair(restart, List.of())));
        // The new peers need time to show the harm.
        return replacesPeers ? events : accompany(events, nanos);
    }

    /**
     * Returns pauses for the peers of a node that is about to crash, and plans its restart within them. The peers then
     * never see it down. Mostly returns nothing.
     */
    List<ExternalAction> stallPeers(ExternalAction crash, Duration length, Agenda agenda, long nanos) {
        List<Node> peers = running().stream().filter(node -> !crash.victims().contains(node.name())).toList();
        boolean isPossible = settings.enables(Faults.PAUSE.id()) && settings.restarts() && !peers.isEmpty();
        if (!isPossible || !rng.chance(stallRate)) {
            return List.of();
        }
        ExternalAction restart = Objects.requireNonNull(crash.repair());
        agenda.add(Agenda.later(nanos, rng.nextDouble() * EVEN * length.toNanos()),
                () -> faults.repairs().contains(restart) ? faults.repair(restart, List.of()) : List.of());
        VictimChoice choice = rng.chance(EVEN) ? VictimChoice.ALL : VictimChoice.ANY_SUBSET;
        Duration pause = Duration.ofMillis(Math.max(1, length.toMillis()));
        return choice.draw(peers, List.of(), rng).stream()
                .flatMap(peer -> faults.add(Faults.pause(peer.name(), pause), Faults.PAUSE).stream()).toList();
    }
}

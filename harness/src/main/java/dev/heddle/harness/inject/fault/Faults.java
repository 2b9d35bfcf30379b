package dev.heddle.harness.inject.fault;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.command.Load;
import dev.heddle.harness.inject.fault.TimedNodeFault.Type;
import dev.heddle.harness.inject.fault.TimedNodeFault.Victims;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.inject.phase.NextRound;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.schedule.Vocabulary;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.FaultLog;
import dev.heddle.harness.world.delivery.Harm;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.Impairment;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of all faults. */
public final class Faults {
    static final Type PAUSED = new Type("pause", "%s pauses for %s", Victims.ANY_NODE,
            (world, node, nanos) -> {
                long endNanos = world.nowNanos() + nanos;
                world.port().marks().addWhile(node, Harm.DISRUPTION, () -> world.nowNanos() < endNanos);
                world.time().pause(node, endNanos);
            });

    /** A pause, as in garbage collection. The node's code stops, but its clocks and its kernel keep running. */
    public static final FaultKind PAUSE =
            PAUSED.atRandom(0.0005, 0.025, 10, world -> true).inFamily(FaultKind.ISOLATION);

    static final Type SLOW_CALL = new Type("slow-service",
            "the next request or reply of %s takes %s longer", Victims.CALLERS,
            (world, node, nanos) -> {
                node.host().loseContact();
                FaultLog log = world.port().calls().faults();
                world.time().slowNextCall(node, nanos).ifPresentOrElse(log::hits,
                        () -> log.hitsNextSent(step -> step.isServiceExchange() && step.caller() == node));
            });

    private static final FaultKind SLOW_SERVICE = SLOW_CALL
            .atRandom(0.005, 0.5, 100, world -> world.time().usesServices()).harsh().with(Impairment.TRICKLE_REPLY)
            .with(SlowPeer.VERB, SlowPeer.MOVE);

    private static final Type SLOW_SYNCS = new Type("slow-disk", "the disk of %s completes no sync for %s",
            Victims.APPLICATION, (world, node, nanos) -> world.operator().slowDownDisk(node, nanos));

    /** A disk that stalls. A thread that syncs a file waits until the fault ends, while the other threads run. */
    public static final FaultKind SLOW_DISK = SLOW_SYNCS
            .atRandom(0.0005, 0.025, 10, world -> world.nodes().stream().anyMatch(Faults::hasApplicationFiles)).harsh();

    /** Every fault, in the order in which executions draw them. Add new faults at the end. */
    public static final List<FaultKind> ALL = List.of(
            Crash.KIND,
            PartitionFault.KIND,
            Sever.KIND,
            Reset.KIND,
            Drop.KIND,
            Duplicate.KIND,
            ThrowFault.KIND,
            StorageError.KIND,
            Skew.KIND,
            Corrupt.KIND,
            ServiceFault.KIND,
            Delay.KIND,
            PAUSE,
            Shutdown.KIND,
            SLOW_SERVICE,
            Outage.KIND,
            ScaleOut.KIND,
            Shutdown.Upgrade.KIND,
            ServiceFault.TOO_MANY_CONNECTIONS,
            NetworkFault.HANG,
            NetworkFault.HALF_OPEN,
            NetworkFault.HTTP_ERROR,
            NewAddress.KIND,
            DnsFaults.KIND,
            Surge.KIND,
            SLOW_DISK,
            DiskLoss.KIND);

    private static final Vocabulary INTERVENTIONS = new Vocabulary(Stream.concat(
            Stream.of(Command.VERB, Load.VERB, BeginRecovery.VERB, NextRound.VERB, End.VERB, Hold.VERB, Preempt.VERB,
                    Postpone.VERB, SpuriousWakeup.VERB),
            Stream.concat(ALL.stream().flatMap(kind -> kind.verbs().stream()), NetworkFault.VERBS.stream()))
            .toList());

    /** The parsers for all events that a schedule can contain. */
    public static final Vocabulary VOCABULARY = new Vocabulary(Stream.concat(
            Stream.of(Boot.VERB, Deliver.VERB, Fire.VERB, Arrive.OF_MESSAGE, Arrive.OF_TIMER, Run.VERB,
                    At.verb(INTERVENTIONS)),
            INTERVENTIONS.verbs().stream())
            .toList());

    private Faults() {}

    /** Returns the event that pauses a node. */
    public static ExternalAction pause(String node, Duration length) {
        return new TimedNodeFault(PAUSED, node, length.toMillis());
    }

    /** Returns the event that slows down a node's disk. It is possible while the node is up, unless it is a server. */
    public static ExternalAction slowDisk(String node, Duration length) {
        return new TimedNodeFault(SLOW_SYNCS, node, length.toMillis());
    }

    private static boolean hasApplicationFiles(Node node) {
        return node.disk().hasFiles() && !node.isServer();
    }

    /** Returns the faults that every target is expected to tolerate on the given network. */
    public static Set<FaultKind> of(NetworkKind network) {
        return those(kind -> kind.existsOn(network) && kind.isCommon());
    }

    /** Returns all faults on a network except those that are enabled only by name. */
    public static Set<FaultKind> all(NetworkKind network) {
        return those(kind -> kind.existsOn(network) && !kind.isByzantine());
    }

    /** Returns a set with additional faults. */
    public static Set<FaultKind> with(Set<FaultKind> some, FaultKind... more) {
        return those(kind -> some.contains(kind) || List.of(more).contains(kind));
    }

    /**
     * Returns the fault with the given name. The name of a move, such as {@code recover}, stands for its fault.
     *
     * @throws IllegalArgumentException if there is no such fault
     */
    public static FaultKind named(String name) {
        return ALL.stream().filter(kind -> kind.id().equals(name)).findFirst().or(() -> ofMove(name))
                .orElseThrow(() -> new IllegalArgumentException("unknown fault '" + name + "'"));
    }

    /** Returns the action generators for the given faults, except those with a weight of 0. */
    public static Set<Move> moves(Set<FaultKind> kinds, Map<String, Double> weights) {
        return kinds.stream().flatMap(kind -> kind.moves().stream())
                .filter(move -> weights.getOrDefault(move.name(), 1.0) > 0).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the fault that the named move belongs to, or empty if the move is not a fault. */
    public static Optional<FaultKind> ofMove(String name) {
        return ALL.stream().filter(kind -> kind.weightNames().contains(name)).findFirst();
    }

    /** Returns the fault whose events begin with a keyword, or empty if they only change the timing. */
    public static Optional<FaultKind> ofKeyword(String keyword) {
        return ALL.stream().filter(kind -> kind.verbs().stream().map(Verb::word).anyMatch(keyword::equals)).findFirst()
                .or(() -> ofMove(keyword));
    }

    /** Returns the names of the faults that took effect in a finished execution of a search. */
    public static SortedSet<String> actedIn(World world) {
        Set<String> chosen = world.history().faultMoves();
        SortedSet<String> acted = new TreeSet<>();
        if (world.faultFree()) {
            return acted;
        }
        for (FaultKind kind : ALL) {
            if (!Collections.disjoint(chosen, kind.weightNames()) && kind.canHaveActed(world)) {
                acted.add(kind.id());
            }
        }
        return acted;
    }

    /** Returns the command-line names of the faults, in the order of {@link #ALL}. */
    public static List<String> ids(Collection<FaultKind> kinds) {
        return those(kinds::contains).stream().map(FaultKind::id).toList();
    }

    private static Set<FaultKind> those(Predicate<FaultKind> wanted) {
        Set<FaultKind> found = new LinkedHashSet<>();
        ALL.stream().filter(wanted).forEach(found::add);
        return Collections.unmodifiableSet(found);
    }
}

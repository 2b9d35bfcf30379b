package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.Outage;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A few serious faults at the pace at which the target reacts to them.
 *
 * <p>Most failures of distributed systems need at most three events (Yuan et al., OSDI 2014). Often a fault must strike
 * while the system is still dealing with an earlier one. Independently timed faults rarely do that, and if they are
 * frequent, so few nodes keep running that the properties hold vacuously. Here, each fault or repair follows the one
 * before it after a very short gap or within the reaction time. A quiet period then lets the consequences play out.
 *
 * <p>Some cascades are one <i>moving</i> fault. It lasts until the system has noticed it, and then hits other nodes at
 * about the time at which it ends. The nodes thus meet the second failure with outdated knowledge of the first (compare
 * the failures during recovery of Gunawi et al., NSDI 2011). Independent draws of the kinds, victims, gaps and repairs
 * almost never add up to that.
 */
final class Cascade {
    private static final List<FaultKind> SERIOUS =
            List.of(Crash.KIND, Outage.KIND, Shutdown.KIND, PartitionFault.KIND, Faults.PAUSE);

    private final World world;
    private final FuzzSettings settings;
    private final Duration reaction;
    private final Limits limits;
    private final Rng rng;
    private final FaultTurns turns;

    /** The times of the planned faults and repairs. */
    private final List<Long> times = new ArrayList<>();

    /** The faults that have not been repaired. */
    private final List<ExternalAction> open = new ArrayList<>();

    Cascade(World world, FuzzSettings settings, Round.Bounds bounds, Rng rng) {
        this.world = world;
        this.settings = settings;
        reaction = bounds.reaction();
        limits = bounds.limits();
        this.rng = rng;
        turns = new FaultTurns(rng);
    }

    /** Returns true if a serious fault is enabled, and the user has not set the weight of any. */
    static boolean isPossible(FuzzSettings settings) {
        return SERIOUS.stream().anyMatch(settings.faults()::contains) && settings.weights().keySet().stream()
                .filter(move -> !move.equals(FuzzSettings.RECOVER) || settings.restarts())
                .flatMap(move -> Faults.ofMove(move).stream()).noneMatch(kind -> SERIOUS.contains(kind.drawnWith()));
    }

    /** Returns the settings for the independent faults that accompany a cascade. */
    static FuzzSettings withMinorFaults(FuzzSettings settings) {
        return settings.withFaults(kind -> !SERIOUS.contains(kind.drawnWith()));
    }

    /** Plans the faults and their repairs. Returns the time at which the quiet period ends. */
    long plan(Profile profile, FaultSelector selector, Agenda agenda) {
        // Which kinds can act is known only when a fault is due.
        long subsetSeed = rng.nextLong();
        Supplier<List<FaultKind>> kinds = () -> new Rng(subsetSeed)
                .subset(SERIOUS.stream().filter(selector.select(world).kinds()::contains).toList());
        long lastFaultNanos =
                profile.moving() ? planMoving(kinds, agenda) : planSeries(profile.cascade(), kinds, agenda);
        if (limits.rounds() > 1 && settings.allowsExtraCommands()) {
            surroundWithCommands(agenda);
        }
        return lastFaultNanos + aftermathNanos();
    }

    /** Plans faults whose kinds and victims are independent. Returns the time of the last one. */
    private long planSeries(int faults, Supplier<List<FaultKind>> kinds, Agenda agenda) {
        long at = startNanos(gapNanos() / 2);
        long lastFaultNanos = at;
        for (int i = 0; i < faults; i++) {
            double kindShare = rng.nextDouble();
            double formShare = rng.nextDouble();
            add(agenda, at, () -> elementAt(kindShare, kinds.get())
                    .flatMap(kind -> elementAt(formShare, beginnings(kind)))
                    .map(move -> begin(draw(move))).orElse(List.of()));
            lastFaultNanos = at;
            at = Agenda.later(at, gapNanos());
            if (!rng.chance(Profile.OFTEN)) {
                add(agenda, at, this::repairAny);
                at = Agenda.later(at, gapNanos());
            }
        }
        return lastFaultNanos;
    }

    /** Plans a fault that moves on to other nodes. Returns the time at which it does. */
    private long planMoving(Supplier<List<FaultKind>> kinds, Agenda agenda) {
        long firstNanos = startNanos(noticeableGapNanos());
        long secondNanos = Agenda.later(firstNanos, noticeableGapNanos());
        long noticedNanos = Agenda.later(firstNanos, Profile.DETECTION_REACTIONS * reactionNanos());
        long repairNanos =
                Math.max(noticedNanos, Agenda.later(secondNanos, Profile.offsetNanos(Profile.MOMENT_NANOS, rng)));
        times.addAll(List.of(secondNanos, repairNanos));
        add(agenda, firstNanos, () -> {
            List<FaultKind> possible = kinds.get();
            if (possible.isEmpty()) {
                return List.of();
            }
            List<Move> forms = beginnings(rng.pick(possible));
            List<ExternalAction> first = begin(draw(rng.pick(forms)));
            for (ExternalAction fault : first) {
                agenda.add(repairNanos, () -> isRepairable(fault) ? repair(fault) : List.of());
            }
            agenda.add(secondNanos, () -> begin(drawSparing(victims(first), forms)));
            return first;
        });
        return secondNanos;
    }

    private void add(Agenda agenda, long nanos, Supplier<List<? extends Action>> actions) {
        agenda.add(nanos, actions);
        times.add(nanos);
    }

    /** Returns the element at a fraction of the list's length, or empty if the list is empty. */
    private static <T> Optional<T> elementAt(double share, List<T> choices) {
        return choices.stream().skip((long) (share * choices.size())).findFirst();
    }

    /** Draws the time of the first fault, which leaves room for the others and for the quiet period. */
    private long startNanos(double leadNanos) {
        long spareNanos = Math.max(0, limits.nanos() - aftermathNanos() - reaction.toNanos());
        return Agenda.later(world.nowNanos(), leadNanos + rng.nextDouble() * spareNanos);
    }

    private long aftermathNanos() {
        return Profile.AFTERMATH_REACTIONS * reaction.toNanos();
    }

    /** A system with rounds runs too few executions for commands and faults to coincide by chance. */
    private void surroundWithCommands(Agenda agenda) {
        CommandMove commands = new CommandMove(settings.workload(), settings.clients());
        for (long nanos : times) {
            for (int left = rng.nextBetween(0, Profile.MAX_BURST); left > 0; left--) {
                agenda.add(Agenda.later(nanos, Profile.offsetNanos(Profile.MOMENT_NANOS, rng)),
                        () -> commands.extra(world, rng));
            }
        }
    }

    /** Draws a fault. If a variant such as power loss is not possible, falls back to the basic form. */
    private List<ExternalAction> draw(Move planned) {
        Move move = planned.count(world) > 0 ? planned : beginnings(Faults.ofMove(planned.name()).orElseThrow()).get(0);
        return turns.draw(move, move.count(world), world).stream()
                .map(fault -> ((ExternalAction) fault).lasting(rng.nextBetween(1, (int) reaction.toMillis()))).toList();
    }

    /** Draws a fault, if possible one that spares the given nodes. */
    private List<ExternalAction> drawSparing(List<String> spared, List<Move> forms) {
        List<ExternalAction> first = draw(rng.pick(forms));
        // Further draws must not change sides, or the servers would get more than their share.
        return Stream.iterate(first, previous -> draw(rng.pick(forms)))
                .limit((long) Profile.DRAWS_PER_ACTION * world.size())
                .filter(faults -> !faults.isEmpty() && hitServers(faults) == hitServers(first))
                .filter(faults -> Collections.disjoint(victims(faults), spared))
                .findFirst().orElse(first);
    }

    private boolean hitServers(List<ExternalAction> faults) {
        return faults.stream().anyMatch(fault -> fault.hitsServers(world));
    }

    private static List<String> victims(List<ExternalAction> faults) {
        return faults.stream().flatMap(fault -> fault.victims().stream()).toList();
    }

    private List<ExternalAction> begin(List<ExternalAction> faults) {
        faults.stream().filter(fault -> fault.repair() != null).forEach(open::add);
        return faults;
    }

    private boolean isRepairable(ExternalAction fault) {
        ExternalAction repair = fault.repair();
        if (!open.contains(fault) || repair == null || !repair.possible(world)) {
            return false;
        }
        boolean needsRestart = repair instanceof Recover;
        return !needsRestart || settings.restarts();
    }

    private List<ExternalAction> repairAny() {
        List<ExternalAction> repairable = open.stream().filter(this::isRepairable).toList();
        return repairable.isEmpty() ? List.of() : repair(rng.pick(repairable));
    }

    /** Ends a fault. If the repair also ends other faults, those are injected again, like a flapping link. */
    private List<ExternalAction> repair(ExternalAction fault) {
        open.remove(fault);
        ExternalAction repair = Objects.requireNonNull(fault.repair());
        if (repair instanceof Recover) {
            open.removeIf(other -> repair.equals(other.repair()));
        }
        return Stream.concat(Stream.of(repair), open.stream().filter(repair::ends).distinct()).toList();
    }

    private static List<Move> beginnings(FaultKind kind) {
        return kind.moves().stream().filter(Move.WhileBusy.class::isInstance).toList();
    }

    private double gapNanos() {
        double nanos = rng.nextDouble() * reaction.toNanos() * Profile.CASCADE_GAP_REACTIONS;
        return rng.chance(Profile.RARELY) ? Math.min(nanos, Profile.MOMENT_NANOS.next(rng)) : nanos;
    }

    /** Draws a time in which the target notices a change, but does not finish reacting. */
    private double noticeableGapNanos() {
        double reactions = Profile.DETECTION_REACTIONS
                + rng.nextDouble() * (Profile.CASCADE_GAP_REACTIONS - Profile.DETECTION_REACTIONS);
        return reactions * reactionNanos();
    }

    /** Returns the reaction time, which short rounds compress. */
    private long reactionNanos() {
        return Math.min(reaction.toNanos(), limits.nanos() / 2);
    }
}

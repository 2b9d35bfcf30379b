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
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A few serious faults at the pace at which the target reacts to them.
 *
 * <p>Most failures of distributed systems need at most three events (Yuan et al., OSDI 2014). Often a fault must strike
 * while the system is still dealing with an earlier one. Independently timed faults rarely do that, and if they are
 * frequent, so few nodes keep running that the properties hold vacuously. Here, each fault or repair follows the one
 * before it after a very short gap or within the reaction time. A quiet period then lets the consequences play out.
 */
final class Cascade {
    private static final List<FaultKind> SERIOUS =
            List.of(Crash.KIND, Outage.KIND, Shutdown.KIND, PartitionFault.KIND, Faults.PAUSE);

    private final World world;
    private final FuzzSettings settings;
    private final Duration reaction;
    private final Rng rng;
    private final FaultTurns turns;

    /** The faults that have not been repaired. */
    private final List<ExternalAction> open = new ArrayList<>();

    Cascade(World world, FuzzSettings settings, Duration reaction, Rng rng) {
        this.world = world;
        this.settings = settings;
        this.reaction = reaction;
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
    long plan(int faults, Limits limits, Agenda agenda) {
        List<FaultKind> kinds = rng.subset(SERIOUS.stream().filter(settings.faults()::contains).toList());
        long aftermathNanos = Profile.AFTERMATH_REACTIONS * reaction.toNanos();
        long spareNanos = Math.max(0, limits.nanos() - aftermathNanos - reaction.toNanos());
        List<Long> times = new ArrayList<>();
        long at = Agenda.later(world.nowNanos(), gapNanos() / 2 + rng.nextDouble() * spareNanos);
        long lastFaultNanos = at;
        for (int i = 0; i < faults; i++) {
            Move move = rng.pick(beginnings(rng.pick(kinds)));
            agenda.add(at, () -> begin(move));
            times.add(at);
            lastFaultNanos = at;
            at = Agenda.later(at, gapNanos());
            if (!rng.chance(Profile.OFTEN)) {
                agenda.add(at, this::repair);
                times.add(at);
                at = Agenda.later(at, gapNanos());
            }
        }
        if (limits.rounds() > 1 && settings.allowsExtraCommands()) {
            surroundWithCommands(times, agenda);
        }
        return lastFaultNanos + aftermathNanos;
    }

    /** A system with rounds runs too few executions for commands and faults to coincide by chance. */
    private void surroundWithCommands(List<Long> times, Agenda agenda) {
        CommandMove commands = new CommandMove(settings.workload(), settings.clients());
        for (long nanos : times) {
            for (int left = rng.nextBetween(0, Profile.MAX_BURST); left > 0; left--) {
                agenda.add(Agenda.later(nanos, Profile.offsetNanos(Profile.MOMENT_NANOS, rng)),
                        () -> commands.extra(world, rng));
            }
        }
    }

    /** Starts a fault. If a variant such as power loss is not possible, falls back to the basic form. */
    private List<ExternalAction> begin(Move planned) {
        Move move = planned.count(world) > 0 ? planned : beginnings(Faults.ofMove(planned.name()).orElseThrow()).get(0);
        List<ExternalAction> faults = turns.draw(move, move.count(world), world).stream()
                .map(fault -> ((ExternalAction) fault).lasting(rng.nextBetween(1, (int) reaction.toMillis()))).toList();
        faults.stream().filter(fault -> fault.repair() != null).forEach(open::add);
        return faults;
    }

    /**
     * Ends one of the active faults. If the repair also ends other faults, those are injected again, like a flapping
     * link.
     */
    private List<ExternalAction> repair() {
        List<ExternalAction> repairable = open.stream().filter(fault -> fault.repair().possible(world)
                && (!(fault.repair() instanceof Recover) || settings.restarts())).toList();
        if (repairable.isEmpty()) {
            return List.of();
        }
        ExternalAction fault = rng.pick(repairable);
        open.remove(fault);
        ExternalAction repair = fault.repair();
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
}

package dev.heddle.harness.strategy;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Intervention;
import dev.heddle.harness.fault.Crash;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fault.Move;
import dev.heddle.harness.fault.Outage;
import dev.heddle.harness.fault.PartitionFault;
import dev.heddle.harness.fault.Recover;
import dev.heddle.harness.fault.Shutdown;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.workload.CommandMove;
import dev.heddle.harness.world.World;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault plan that injects two to four serious faults at the pace at which the target reacts to them, and leaves
 * commands and minor faults to another strategy.
 *
 * <p>Most failures of distributed systems need at most three events (Yuan et al., OSDI 2014). Often a fault must strike
 * while the system is still dealing with an earlier one. Independently timed faults rarely do that, and if they are
 * frequent, so few nodes keep running that the properties hold vacuously. Here, each fault or repair follows the one
 * before it after a very short gap or within the reaction time. A quiet period then lets the consequences play out.
 */
public final class FewFaults {
    /** The faults that this class injects. */
    private static final List<FaultKind> SERIOUS =
            List.of(Crash.KIND, Outage.KIND, Shutdown.KIND, PartitionFault.KIND, Faults.PAUSE);

    /** The fraction of executions that use this plan, if the target has a reaction time. */
    private static final double SHARE = 2.0 / 3;
    private static final int MIN_FAULTS = 2;
    private static final int MAX_FAULTS = 4;
    /** The probability of each further fault. */
    private static final double MORE = 0.45;
    /** The fraction of gaps that are very short. */
    private static final double MOMENTS = 0.25;
    private static final LogUniform MOMENT_MILLIS = new LogUniform(10, 3000);
    /** The probability that a repair comes before the next fault. */
    private static final double REPAIRS = 0.4;
    /** The time after the last fault, as a multiple of the reaction time. */
    private static final int AFTERMATH = 2;
    /** The time that the faults and their aftermath usually take, as a multiple of the reaction time. */
    private static final int USUAL_LENGTH = 3;
    /**
     * The maximum number of commands around one fault or repair, their offset from it, and the fraction that precede
     * it.
     */
    private static final int MAX_COMMANDS = 6;
    private static final LogUniform COMMAND_MILLIS = new LogUniform(2, 5000);
    private static final double BEFORE = 0.7;

    /**
     * A planned fault, repair or command.
     *
     * @param nanos its time, measured from when the system became ready
     * @param move the move that starts a fault or sends a command, or null for a repair
     */
    private record Entry(long nanos, Move move) {}

    private final Rng rng;
    private final FaultTurns turns;
    private final FuzzSettings settings;
    private final long reactionMillis;
    private final Deque<Entry> plan = new ArrayDeque<>();
    /** The faults that have not been repaired. */
    private final List<ExternalAction> open = new ArrayList<>();
    /** The actions of the current entry. */
    private final Deque<ExternalAction> atOnce = new ArrayDeque<>();
    private final long nanos;

    private FewFaults(List<FaultKind> kinds, FuzzSettings settings, Duration reaction, Limits limits, Rng rng) {
        this.rng = rng;
        turns = new FaultTurns(rng);
        this.settings = settings;
        reactionMillis = reaction.toMillis();
        long spareMillis = TimeUnit.NANOSECONDS.toMillis(limits.nanos()) - USUAL_LENGTH * reactionMillis;
        long at = gapNanos() / 2
                + (spareMillis > 0 ? TimeUnit.MILLISECONDS.toNanos((long) (rng.nextDouble() * spareMillis)) : 0);
        for (int faults = 0; faults < MIN_FAULTS || faults < MAX_FAULTS && rng.chance(MORE); faults++) {
            if (faults > 0 && rng.chance(REPAIRS)) {
                plan.add(new Entry(at, null));
                at += gapNanos();
            }
            plan.add(new Entry(at, any(beginnings(any(kinds)))));
            at += gapNanos();
        }
        nanos = plan.getLast().nanos() + AFTERMATH * reaction.toNanos();
        if (rng.chance(REPAIRS)) {
            plan.add(new Entry(at, null));
        }
        if (limits.rounds() > 1 && settings.commands() < 0 && settings.allows(CommandMove.NAME)) {
            addCommands();
        }
        plan.removeIf(entry -> entry.nanos() >= limits.nanos());
    }

    /**
     * Surrounds each fault with commands. A system with rounds runs too few executions for commands and faults to
     * coincide by chance.
     */
    private void addCommands() {
        Move commands = new CommandMove(settings.workload(), settings.clients()).allow(Integer.MAX_VALUE);
        List<Entry> entries = new ArrayList<>(plan);
        for (Entry fault : plan) {
            for (int left = rng.nextInt(MAX_COMMANDS + 1); left > 0; left--) {
                long distance = TimeUnit.MILLISECONDS.toNanos((long) COMMAND_MILLIS.next(rng));
                entries.add(
                        new Entry(Math.max(0, fault.nanos() + (rng.chance(BEFORE) ? -distance : distance)), commands));
            }
        }
        entries.sort(Comparator.comparingLong(Entry::nanos));
        plan.clear();
        plan.addAll(entries);
    }

    /**
     * Draws the faults of an execution. Returns empty if the other strategy chooses all faults. This is always the case
     * if there is no time limit, or if the user has set the weight of a serious fault.
     *
     * @param reaction the time that the target takes to react to a fault, or zero if it is unknown
     */
    public static Optional<FewFaults> draw(FuzzSettings settings, Duration reaction, Limits limits, Rng rng) {
        List<FaultKind> kinds = new ArrayList<>(SERIOUS.stream().filter(settings.faults()::contains).toList());
        boolean weighted = settings.weights().keySet().stream()
                .filter(move -> !move.equals(FuzzSettings.RECOVER) || settings.restarts())
                .flatMap(move -> Faults.ofMove(move).stream())
                .anyMatch(kind -> SERIOUS.contains(kind.drawnWith()));
        if (reaction.isZero() || !limits.timed() || kinds.isEmpty() || weighted || !rng.chance(SHARE)) {
            return Optional.empty();
        }
        for (int absent = rng.nextInt(kinds.size()); absent > 0; absent--) {
            kinds.remove(rng.nextInt(kinds.size()));
        }
        return Optional.of(new FewFaults(kinds, settings, reaction, limits, rng));
    }

    /** Returns the settings of the strategy that chooses everything else. */
    public FuzzSettings rest() {
        return settings.withFaults(settings.faults().stream().filter(kind -> !SERIOUS.contains(kind.drawnWith()))
                .collect(Collectors.toSet()));
    }

    /** Returns the end of the quiet period after the last fault, in nanoseconds since the system became ready. */
    public long nanos() {
        return nanos;
    }

    /** Adds the faults to the choices of a strategy in simulated time. */
    public Strategy addedTo(Strategy rest) {
        return world -> {
            boolean idle = plan.isEmpty() && atOnce.isEmpty() || !world.readiness().reached();
            Action due = idle || world.readiness().booting() ? null : due(world);
            return due != null ? due : rest.choose(world);
        };
    }

    /** Returns the next fault or repair if it is due, otherwise null. */
    private Action due(World world) {
        long readyNanos = world.nowNanos() - world.readiness().elapsedNanos();
        long at = world.nowNanos();
        while (!atOnce.isEmpty() && !atOnce.peek().possible(world)) {
            atOnce.remove();
        }
        while (atOnce.isEmpty() && !plan.isEmpty() && readyNanos + plan.peek().nanos() < world.time().nextNanos()) {
            Entry entry = plan.remove();
            at = Math.max(at, readyNanos + entry.nanos());
            atOnce.addAll(entry.move() == null ? repair(world)
                    : entry.move() instanceof CommandMove ? command(entry.move(), world) : begin(entry.move(), world));
        }
        if (atOnce.isEmpty()) {
            return null;
        }
        // As in a replay, everything that is due at the time of an intervention happens first.
        return world.time().nextNanos() <= at
                ? world.time().next()
                : new Intervention(at - World.EPOCH_NANOS, atOnce.remove());
    }

    private List<ExternalAction> command(Move commands, World world) {
        int count = commands.count(world);
        return Stream.ofNullable(count == 0 ? null : (ExternalAction) commands.at(world, rng.nextInt(count), rng))
                .toList();
    }

    /** Starts a fault. If a variant such as power loss is not possible, falls back to the basic form. */
    private List<ExternalAction> begin(Move planned, World world) {
        Move move = planned.count(world) > 0 ? planned : beginnings(Faults.ofMove(planned.name()).orElseThrow()).get(0);
        int count = move.count(world);
        List<Action> drawn = count == 0 ? List.of() : turns.draw(move, count, world);
        if (drawn.isEmpty()) {
            return List.of();
        }
        world.history().choseFault(move.name());
        List<ExternalAction> faults = drawn.stream()
                .map(fault -> ((ExternalAction) fault).lasting(rng.nextBetween(1, (int) reactionMillis))).toList();
        faults.stream().filter(fault -> fault.repair() != null).forEach(open::add);
        return faults;
    }

    /**
     * Ends one of the active faults. If the repair also ends other faults, those are injected again, like a flapping
     * link.
     */
    private List<ExternalAction> repair(World world) {
        List<ExternalAction> repairable = open.stream().filter(fault -> fault.repair().possible(world)
                && (!(fault.repair() instanceof Recover) || settings.restarts())).toList();
        if (repairable.isEmpty()) {
            return List.of();
        }
        ExternalAction fault = any(repairable);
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

    private long gapNanos() {
        double millis = rng.chance(MOMENTS) ? MOMENT_MILLIS.next(rng) : rng.nextDouble() * reactionMillis * 2 / 3;
        return TimeUnit.MILLISECONDS.toNanos((long) millis);
    }

    private <T> T any(List<T> choices) {
        return choices.get(rng.nextInt(choices.size()));
    }
}

package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.interleaving.ChoicePoints;
import dev.heddle.harness.search.interleaving.Scheduler;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.thread.ChoicePoint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The thread interleaving in one round of a scenario. As in a test, a {@link Scheduler} chooses at each shared access
 * whether the code continues, and after each step whether preempted code resumes. Latencies order all other steps.
 *
 * <p>A scenario has no single default schedule to record in advance, but it repeats its work. So the round is recorded
 * as it runs, and a new scheduler takes over whenever the number of near misses has doubled.
 *
 * <p>Independently timed commands rarely overlap. So at some accesses that may race, the code waits for a new command.
 */
public final class RoundInterleaving implements Preemptions.Preemptor {
    private record Wait(long sinceNanos, Pending resumption) {}

    private final World world;
    private final double rate;
    private final Rng rng;
    private final ChoicePoints points = new ChoicePoints();
    private final DelayBudget budget = new DelayBudget();

    /** The preemptions that have not been charged to the budget yet, oldest first. */
    private final Deque<Wait> waits = new ArrayDeque<>();

    /** The preemptions so far at each location that may race. All other operations share the empty location. */
    private final Map<String, Integer> preemptionsAt = new HashMap<>();
    private final double maxPerLocation;
    private int preemptionsLeft;

    private int nearMisses;
    private @Nullable Scheduler scheduler;

    /** The operation at which the running code has just been preempted, and the point that runs instead; or null. */
    private @Nullable ChoicePoint preempted;
    private @Nullable ChoicePoint successor;

    /** The source of commands for preempted code to wait for, and the agenda to add them to; or null. */
    private @Nullable CommandMove commands;
    private @Nullable Agenda agenda;

    /** The latest resumption that waits for a command, and so must not run early; or null. */
    private @Nullable Pending awaitingCommand;

    public RoundInterleaving(World world, Profile profile, Rng rng) {
        this.world = world;
        this.rng = rng;
        rate = profile.preemptionRate();
        preemptionsLeft = rate == 0 ? 0 : Math.min(profile.size(), Profile.MAX_PREEMPTIONS);
        maxPerLocation = rate * preemptionsLeft;
    }

    /** Lets preemptions add commands from now on. */
    void overlapWith(CommandMove source, Agenda target) {
        commands = source;
        agenda = target;
    }

    @Override
    public boolean isActive() {
        return preemptionsLeft > 0;
    }

    @Override
    public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
        int occurrence = world.preemptions().countInStep(operation);
        addToPoints(operation);
        boolean mayRace = mayRace(operation);
        String location = mayRace ? operation.site().location() : "";
        if (preemptionsAt.getOrDefault(location, 0) >= (mayRace ? maxPerLocation : Profile.MAX_DEPTH)) {
            return false;
        }
        // Some other operations are admitted as well, because a race may be possible only on the first access.
        if (!mayRace && !rng.chance(isShared(operation) ? rate : Profile.ROUTINE / occurrence)) {
            return false;
        }
        // Each choice looks at all ready steps, so a loop that keeps adding steps would take quadratic time.
        boolean floods = Math.min(occurrence, world.ready().size()) > Profile.MAX_PREEMPTIONS;
        if (floods || !isActive()) {
            return false;
        }
        chargeEndedWaits();
        if (!budget.allowsStall(world.nowNanos())) {
            return false;
        }
        ChoicePoint own = ChoicePointsByTest.choicePoint(operation, world.port());
        ChoicePoint chosen = choose(own, mayRace);
        if (chosen == own) {
            return false;
        }
        Preempt event = new Preempt(operation.owner().name(), operation.site().location(), occurrence)
                .at(world.preemptions().pointOf(operation));
        boolean isRecorded = world.preemptions().insertBeforeStep(event, canStop);
        if (!isRecorded) {
            return false;
        }
        preemptionsLeft--;
        preemptionsAt.merge(location, 1, Integer::sum);
        preempted = own;
        successor = chosen;
        if (chosen == null) {
            CommandMove source = Objects.requireNonNull(commands);
            Objects.requireNonNull(agenda).add(world.nowNanos(), () -> source.next(world, rng));
        }
        return true;
    }

    private static boolean isShared(Preemptions.Reached operation) {
        return operation.sharing() != Preemptions.Sharing.NONE;
    }

    private static boolean isNearMiss(Preemptions.Reached operation) {
        return operation.sharing() == Preemptions.Sharing.CONFLICTING;
    }

    private static boolean mayRace(Preemptions.Reached operation) {
        boolean isSharedWrite = isShared(operation) && operation.site().writes();
        return isSharedWrite || isNearMiss(operation);
    }

    /** Adds an operation to the points, and replaces the scheduler if the number of near misses has doubled. */
    private void addToPoints(Preemptions.Reached operation) {
        if (isShared(operation)) {
            ChoicePointsByTest.add(operation, world, points);
        }
        if (scheduler == null) {
            drawScheduler();
        } else if (isNearMiss(operation)) {
            nearMisses++;
            boolean isPowerOfTwo = Integer.bitCount(nearMisses) == 1;
            if (isPowerOfTwo && nearMisses >= Profile.MIN_SIZE) {
                drawScheduler();
            }
        }
    }

    private void drawScheduler() {
        scheduler = Profile.turn(rng.nextInt(Profile.MAX_SIZE)).scheduler(points, rng);
    }

    /** Returns the point that runs next, or null to wait for a new command. */
    private @Nullable ChoicePoint choose(ChoicePoint own, boolean mayRace) {
        if (awaitingCommand != null && awaitingCommand.isQueued()) {
            // Other code already waits for a command, which should overtake it undisturbed.
            return own;
        }
        boolean mayAwaitCommand = mayRace && commands != null && commands.count(world) > 0;
        if (mayAwaitCommand && rng.chance(rate)) {
            return null;
        }
        if (!world.model().hasWorkSoon()) {
            return own;
        }
        return Objects.requireNonNull(scheduler).choose(Stream.concat(Stream.of(own), enabledPoints()).toList());
    }

    private void chargeEndedWaits() {
        while (!waits.isEmpty() && !waits.element().resumption().isQueued()) {
            Wait ended = waits.remove();
            budget.spend(ended.sinceNanos(), Math.min(SimulatedTime.dueNanos(ended.resumption()),
                    ended.sinceNanos() + SimulatedTime.STALL_NANOS));
        }
    }

    private Stream<ChoicePoint> enabledPoints() {
        Stream<Pending> steps = world.simulated()
                ? world.time().dueBy(world.nowNanos() + SimulatedTime.STALL_NANOS).stream()
                : IntStream.range(0, world.model().choices()).mapToObj(world.model()::choice);
        return steps.filter(step -> step != awaitingCommand).map(Pending::choicePoint);
    }

    @Override
    public @Nullable Pending resumesEarly(List<Pending> waiting) {
        if (preempted != null) {
            Pending newest = waiting.getLast();
            newest.resumes(preempted);
            waits.add(new Wait(world.nowNanos(), newest));
            if (successor == null) {
                awaitingCommand = newest;
            }
            preempted = null;
        } else {
            List<ChoicePoint> enabled = enabledPoints().toList();
            successor = scheduler == null || enabled.isEmpty() ? null : scheduler.choose(enabled);
        }
        return waiting.stream().filter(step -> step.choicePoint() == successor).findFirst().orElse(null);
    }
}

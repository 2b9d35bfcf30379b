package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.fault.NetworkFault;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.interleaving.ChoicePoints;
import dev.heddle.harness.search.interleaving.Scheduler;
import dev.heddle.harness.search.interleaving.Turn;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Resumption;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Granularity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The search's perturbations in one execution of existing tests. It lets a {@link Scheduler} order each test's steps
 * and shared accesses, and records the choices as {@link Deviations} from the default schedule.
 *
 * <p>The delays are typical of a busy machine. Each is at most {@link SimulatedTime#STALL_NANOS}, and their sum is
 * limited, so that they do not use up a test's timeouts. The algorithms' guarantees hold within these limits.
 */
public final class ThreadSearch implements Deviations.Chooser, Preemptions.Preemptor {
    private final World world;
    private final Profile profile;
    private final long seed;
    private final ChoicePointsByTest pointsByTest;

    private int test = -1;
    private Rng rng;
    private Scheduler scheduler;
    private Granularity granularity;
    private AtPackets packets;
    private DelayBudget budget;

    /** True if timers and stalled steps may overtake the steps that are ready. */
    private boolean looksAhead;

    /** The number of points to skip, so that all parts of a long test get perturbed in some execution. */
    private long pointsToSkip;

    /** The number of deviations at which the running test returns to the default schedule. */
    private int maxDeviations;

    /** The operation at which the running code has just been preempted, and the point that runs instead; or null. */
    private @Nullable ChoicePoint preempted;
    private @Nullable ChoicePoint successor;

    private ThreadSearch(World world, Profile profile, long seed, ChoicePointsByTest pointsByTest) {
        this.world = world;
        this.profile = profile;
        this.seed = seed;
        this.pointsByTest = pointsByTest;
    }

    /** Starts the search before any code runs. Returns the action to run before each step. */
    public static Runnable start(World world, Profile profile, long seed, ChoicePointsByTest pointsByTest) {
        ThreadSearch search = new ThreadSearch(world, profile, seed, pointsByTest);
        world.deviations().search(search);
        world.preemptions().search(search);
        world.preemptions().depth(depth(profile));
        return search::beforeStep;
    }

    private static Depth depth(Profile profile) {
        if (profile.turn().algorithm() == Turn.Algorithm.TSVD) {
            // Each test has its own sequence of traps.
            return Depth.LIBRARIES;
        }
        Granularity wanted = profile.turn().plannedGranularity();
        if (wanted == Granularity.MEMORY) {
            return Depth.APPLICATION;
        }
        if (profile.goesBeyondKnownPoints()) {
            return Depth.JDK;
        }
        return wanted == Granularity.LIBRARIES ? Depth.LIBRARIES : Depth.APPLICATION;
    }

    /** Draws new parameters if another test has begun. */
    private void followTests() {
        if (test != pointsByTest.runningTest()) {
            beginTest();
        }
    }

    @Initializer
    private void beginTest() {
        test = pointsByTest.runningTest();
        ChoicePoints points = pointsByTest.current();
        rng = Rng.ofExecution(seed, test);
        Turn.Setup setup = profile.turn().setup(points, rng);
        scheduler = setup.scheduler();
        granularity = setup.granularity();
        int length = points.length(granularity);
        packets = new AtPackets(world.network().impairments().onLoopback(), profile.packetRate(), rng.fork());
        budget = new DelayBudget();
        looksAhead = profile.turn().algorithm() == Turn.Algorithm.TSVD || rng.chance(Profile.OFTEN);
        boolean maySkip = length > Profile.MAX_SIZE && !setup.countsVisits();
        pointsToSkip = maySkip && rng.chance(Profile.OFTEN) ? rng.nextInt(length) : 0;
        maxDeviations = world.deviations().count() + profile.size();
    }

    private boolean mayDeviate() {
        assert test == pointsByTest.runningTest() : "the parameters belong to an earlier test";
        return pointsToSkip == 0 && world.deviations().count() < maxDeviations
                && budget.allowsReordering(world.nowNanos());
    }

    /** Chooses the next step, and postpones the steps that are due before it. */
    private void beforeStep() {
        ChoicePoint chosen = successor;
        successor = null;
        if (pointsToSkip > 0) {
            pointsToSkip--;
        }
        if (world.time().next() == null) {
            return;
        }
        // The successor of a preemption has already been chosen, and the preemption is pointless without it.
        if (chosen == null) {
            followTests();
            if (!mayDeviate()) {
                return;
            }
        }
        List<Pending> steps = enabledSteps(world.time().nextNanos());
        List<ChoicePoint> points = steps.stream().map(Pending::choicePoint).toList();
        int index = points.indexOf(chosen != null ? chosen : scheduler.choose(points));
        if (index > 0) {
            budget.spend(Math.max(world.nowNanos(), world.time().nextNanos() - Deviations.USUAL_WAIT_NANOS),
                    SimulatedTime.dueNanos(steps.get(index)));
            steps.subList(0, index).forEach(step -> world.time().postpone(step, steps.get(index)));
        }
    }

    private List<Pending> enabledSteps(long fromNanos) {
        boolean mayWait = looksAhead && budget.allowsStall(fromNanos);
        return world.time().enabledBy(fromNanos + (mayWait ? SimulatedTime.STALL_NANOS : Deviations.USUAL_WAIT_NANOS));
    }

    @Override
    public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
        String location = operation.site().location();
        int occurrence = operation.owner().count(location);
        followTests();
        if (!isChoicePoint(operation) || ChoicePointsByTest.runsAlone(operation, world.model())) {
            return false;
        }
        if (pointsToSkip > 0) {
            pointsToSkip--;
            return false;
        }
        if (!mayDeviate()) {
            return false;
        }
        ChoicePoint own = ChoicePointsByTest.choicePoint(operation, world.port());
        List<ChoicePoint> points = new ArrayList<>(List.of(own));
        enabledSteps(world.nowNanos()).forEach(step -> points.add(step.choicePoint()));
        ChoicePoint chosen = scheduler.choose(points);
        if (chosen == own || !canStop.getAsBoolean()) {
            return false;
        }
        preempted = own;
        successor = chosen;
        world.deviations().add(
                new Preempt(operation.owner().name(), location, occurrence).at(world.preemptions().pointOf(operation)));
        return true;
    }

    private boolean isChoicePoint(Preemptions.Reached operation) {
        if (!profile.goesBeyondKnownPoints()) {
            return operation.sharing() != Preemptions.Sharing.NONE && granularity.includes(operation.site());
        }
        return granularity.includes(operation.site()) || Granularity.LIBRARIES.includes(operation.site());
    }

    @Override
    public int postponement(Pending pending) {
        if (pending instanceof Resumption && preempted != null) {
            pending.resumes(preempted);
            preempted = null;
            return 0;
        }
        followTests();
        if (!mayDeviate() || !budget.allowsStall(world.nowNanos())) {
            return 0;
        }
        if (pending.receiver().isOnServer()) {
            // A container's many steps would use up the budget. Stalling the client has the same effect.
            return 0;
        }
        if (!rng.chance(profile.stallRate() * (isRoutine(pending) ? Profile.ROUTINE : 1))) {
            return 0;
        }
        // The schedulers cover short delays. Stalls are long, so that a few of them outlast a short sleep.
        long nanos = (long) (rng.nextDouble() * SimulatedTime.STALL_NANOS);
        budget.spend(world.nowNanos(), world.nowNanos() + nanos);
        return (int) TimeUnit.NANOSECONDS.toMicros(nanos);
    }

    private static boolean isRoutine(Pending pending) {
        boolean isArmedTimer = pending instanceof Timer timer && timer.armed();
        return isArmedTimer || pending.isInternal();
    }

    @Override
    public boolean wakesSpuriously() {
        followTests();
        return mayDeviate() && rng.chance(profile.preemptionRate());
    }

    @Override
    public @Nullable Event impair(Packet packet) {
        followTests();
        NetworkFault fault = packets.at(packet, world);
        if (fault == null) {
            return null;
        }
        fault.applyTo(world);
        return fault.atPacket(world.network().impairments().arrivals(packet.source(), packet.destination()) + 1);
    }
}

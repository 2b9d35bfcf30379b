package dev.heddle.harness.search.strategy;

import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.support.random.LogUniform;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Deviations;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.thread.Granularity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The stalls of a machine on which several JVMs compete for the processors. A stall holds up one actor or thread, one
 * JVM, or some of a JVM's connections. It postpones each of their steps to its end, so a schedule records it as
 * ordinary {@link Deviations}. It may also begin in the middle of a step, such as between two sends.
 *
 * <p>Nearly all steps of a cluster are heartbeats and their transport, whose order no test observes. So a stall begins
 * at a step of a test's own thread, or at a kind of step that its receiver has not taken lately.
 */
public final class MachineLoad implements Deviations.Chooser, Preemptions.Preemptor {
    /** The longest stall: a garbage collection or a burst of class loading in a JVM that has a fraction of a core. */
    static final long MAX_STALL_NANOS = 500_000_000;

    /** The longest stall in one test. Short stalls are cheap, so a test that has only those gets many. */
    private static final LogUniform LONGEST_STALL_NANOS = new LogUniform(2e6, MAX_STALL_NANOS);
    /** The probability that a stall begins at a step that is new. */
    private static final LogUniform RATE = new LogUniform(0.01, 0.5);
    /** The total delay that a spec must tolerate at once. */
    static final long BUDGET_NANOS = 2 * MAX_STALL_NANOS;
    /** The time after which a step counts half as much towards the frequency of its kind. */
    private static final double HALF_LIFE_NANOS = 5e9;

    private final World world;
    private final long seed;
    private final IntSupplier runningTest;
    private final DelayBudget budget = new DelayBudget(BUDGET_NANOS);
    private final List<Stall> stalls = new ArrayList<>();
    private final Map<Kind, Frequency> frequencies = new HashMap<>();

    private int test = -1;
    private Rng rng = new Rng(0);
    private double rate;
    private double longestNanos;

    private record Stall(Predicate<Pending> holdsUp, long endNanos) {}

    /** @param location the source location of an operation within the step, or an empty string for its beginning */
    private record Kind(Endpoint owner, String label, String location) {}

    /** A count in which earlier occurrences fade. */
    private static final class Frequency {
        private double count;
        private long lastNanos;

        /** Adds an occurrence, and returns the new count, which is at least 1. */
        double add(long nowNanos) {
            // Unlike Math, StrictMath gives the same bits on every JDK.
            count = count * StrictMath.pow(0.5, (nowNanos - lastNanos) / HALF_LIFE_NANOS) + 1;
            lastNanos = nowNanos;
            return count;
        }
    }

    /** @param runningTest returns the number of tests that have finished; each test has its own parameters */
    MachineLoad(World world, long seed, IntSupplier runningTest) {
        this.world = world;
        this.seed = seed;
        this.runningTest = runningTest;
    }

    /**
     * Starts the search of a multi-JVM spec before any code runs. Its races need longer delays than those of a
     * {@link ThreadSearch}, so only some executions have that instead.
     *
     * @return the action to run before each step
     */
    public static Runnable start(World world, Profile profile, long seed, ChoicePointsByTest pointsByTest) {
        if (!profile.loadsMachine()) {
            return ThreadSearch.start(world, profile, seed, pointsByTest);
        }
        MachineLoad load = new MachineLoad(world, seed, pointsByTest::runningTest);
        world.deviations().search(load);
        world.preemptions().search(load);
        return () -> {};
    }

    @Override
    public int postponement(Pending pending) {
        if (pending instanceof Timer timer && timer.armed()) {
            // The work that a timer starts is held up instead.
            return 0;
        }
        followTests();
        long nowNanos = world.nowNanos();
        stalls.removeIf(stall -> stall.endNanos <= nowNanos);
        long endNanos = endOfStalls(pending);
        if (endNanos == nowNanos && rng.chance(rate * novelty(pending))) {
            tryBeginStall(victims(pending.receiver()));
            endNanos = endOfStalls(pending);
        }
        return (int) TimeUnit.NANOSECONDS.toMicros(endNanos - nowNanos);
    }

    @Override
    public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
        Endpoint owner = operation.owner();
        String location = operation.site().location();
        int occurrence = owner.count(location);
        if (!Granularity.SYNCHRONIZATION.includes(operation.site())) {
            return false;
        }
        followTests();
        if (!rng.chance(rate * novelty(owner, world.port().handled(), location))) {
            return false;
        }
        boolean isStalled = canStop.getAsBoolean() && tryBeginStall(step -> step.receiver() == owner);
        if (isStalled) {
            world.deviations()
                    .add(new Preempt(owner.name(), location, occurrence).at(world.preemptions().pointOf(operation)));
        }
        return isStalled;
    }

    private void followTests() {
        if (test != runningTest.getAsInt()) {
            test = runningTest.getAsInt();
            rng = Rng.ofExecution(seed, test);
            rate = RATE.next(rng);
            longestNanos = LONGEST_STALL_NANOS.next(rng);
        }
    }

    /** Returns the time until which a step is held up, or the current time. */
    private long endOfStalls(Pending step) {
        long endNanos = world.nowNanos();
        for (Stall stall : stalls) {
            if (stall.holdsUp.test(step)) {
                endNanos = Math.max(endNanos, stall.endNanos);
            }
        }
        return endNanos;
    }

    /** Returns 1 for a step that is new, and almost 0 for one of a periodic kind. */
    private double novelty(Pending step) {
        Endpoint receiver = step.receiver();
        if (receiver == receiver.requireNode().endpoint() && step.label().equals(Deviations.RESUME)) {
            return 1;
        }
        return novelty(receiver, step, "");
    }

    private double novelty(Endpoint owner, @Nullable Pending step, String location) {
        Kind kind = new Kind(owner, step == null ? "" : step.label(), location);
        double count = frequencies.computeIfAbsent(kind, any -> new Frequency()).add(world.nowNanos());
        return 1 / (count * count);
    }

    /** Begins a stall of random length. Returns false if the spec has had enough delays lately. */
    private boolean tryBeginStall(Predicate<Pending> victims) {
        long nowNanos = world.nowNanos();
        long nanos = (long) (rng.nextDouble() * longestNanos);
        if (!budget.allows(nowNanos, nanos)) {
            return false;
        }
        budget.spend(nowNanos, nowNanos + nanos);
        stalls.add(new Stall(victims, nowNanos + nanos));
        return true;
    }

    /** Draws the steps that a stall holds up. Half of the stalls affect only the actor or thread itself. */
    private Predicate<Pending> victims(Endpoint stalled) {
        if (rng.chance(0.5)) {
            return step -> step.receiver() == stalled;
        }
        Node node = stalled.requireNode();
        if (rng.chance(0.5)) {
            return step -> step.receiver().node() == node;
        }
        long salt = rng.nextLong();
        return step -> step instanceof Packet packet && (packet.source() == node || packet.destination() == node)
                && Mix64.mix(salt, packet.sequence().hashCode()) < 0;
    }
}

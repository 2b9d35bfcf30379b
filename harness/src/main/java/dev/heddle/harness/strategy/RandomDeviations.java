package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Deviations;
import dev.heddle.harness.delivery.Impairments;
import dev.heddle.harness.delivery.Packet;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.delivery.Resumption;
import dev.heddle.harness.delivery.SimulatedTime;
import dev.heddle.harness.delivery.Task;
import dev.heddle.harness.delivery.Timer;
import dev.heddle.harness.fault.NetworkFault;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.world.World;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * A chooser that draws the {@link Deviations} of one execution of a test class.
 *
 * <p>Each test gets its own mix, as in swarm testing (Groce et al., ISSTA 2012), of:
 *
 * <ul>
 * <li>stalls of single steps. A stall that begins during another is much shorter, so that one actor falls far behind
 *     all others, like the lowest-priority thread in PCT (Burckhardt et al., ASPLOS 2010);
 * <li>steps that wait until a timer has fired;
 * <li>{@link SlowActors}, in place of the first two, whose waits would blur the priorities;
 * <li>timers that are late;
 * <li>preemptions, mostly at shared-memory accesses and after sends. An actor that is slow or has stalled has a low
 *     priority, so it tends to lose its turn to the receivers of its messages;
 * <li>a test thread that lets others run after each send.
 * </ul>
 *
 * <p>The waits are typical of a busy machine. Their sum is limited, so that they do not use up a test's timeouts.
 */
public final class RandomDeviations implements Deviations.Chooser {
    private static final int NANOS_PER_MICRO = 1_000;

    /** The fractions of tests that have slow actors, preemptions, and a thread that yields after its sends. */
    private static final double WITH_SLOW_ACTORS = 0.35;
    private static final double WITH_PREEMPTIONS = 0.8;
    private static final double WITH_YIELDS = 0.75;

    /** Each test draws its probabilities from these ranges. */
    private static final LogUniform STALL = new LogUniform(0.12, 0.55);
    private static final LogUniform AFTER_TIMER = new LogUniform(0.02, 0.6);
    private static final LogUniform PREEMPTION = new LogUniform(0.2, 0.7);

    /**
     * Each test draws its longest stall from this range. If the stalls are short, a long test can have many of them.
     */
    private static final LogUniform STALL_MICROS = new LogUniform(500, SimulatedTime.STALL_NANOS / NANOS_PER_MICRO);
    private static final LogUniform PREEMPTION_MICROS = new LogUniform(20, 500);
    private static final LogUniform MICROS_AFTER_TIMER = new LogUniform(1, 100);

    /** The length of a nested stall, as a fraction of the time remaining in the outer stall. */
    private static final LogUniform NESTED_SHARE = new LogUniform(0.02, 0.2);

    /**
     * The factors by which stalls and preemptions are rarer in the library's own code, and at accesses to unshared
     * memory.
     */
    private static final double LIBRARY_FACTOR = 0.25;
    private static final double UNSHARED_FACTOR = 0.15;

    /** The factor for a library step caused by the application, such as a journal write. */
    private static final double EFFECT_FACTOR = 0.6;

    /**
     * The factor by which each stall lowers the probability that its actor stalls again. It also applies to preemptions
     * at the same source location.
     */
    private static final double DECAY = 0.7;

    /**
     * The number of sends after which a test's thread no longer yields. The test's slow actors share a second limit of
     * this size.
     */
    private static final int MAX_YIELDS = 500;

    /** The total wait time above which further waits become rare. */
    private static final double TOLERATED_NANOS = 40e6;

    /**
     * Delays added to timers shorter than this count towards the total wait time, because a spinning thread arms
     * thousands of them.
     */
    private static final long SHORT_TIMER_NANOS = 1_000_000;
    /** The rate at which the total wait time decreases while nothing is waiting. */
    private static final double RECOVERY = 0.1;

    /** The reasons why running code stops. They determine how long it waits. */
    private enum Stop {
        TEST_YIELDS, SLOW_ACTOR_YIELDS, PREEMPTED
    }

    private final World world;
    private final long seed;
    private final IntSupplier test;

    /**
     * The decay factors for the actors that have stalled, and the locations at which code was preempted, in this test.
     */
    private final Map<String, Double> decays = new HashMap<>();

    /** The serial numbers of the application's steps and of their effects. */
    private final BitSet ofApplication = new BitSet();
    private ImpairmentDraws impairments;
    private int impairedTest = -1;
    private int drawnFor = -1;
    private Rng rng;
    private double stall;
    private double longestMicros;
    private double afterTimer;
    private double preemption;
    private int yields;
    private int slowYields;

    /** Null if the test has stalls instead. */
    private SlowActors slowActors;

    /** The reason why the running code last stopped, which determines when it resumes. */
    private Stop stop = Stop.PREEMPTED;

    private long stallEndNanos;
    private double waitedNanos;
    private long waitsUntilNanos;

    /** The number of messages, timers and tasks created as of the last operation. */
    private int created;

    /** @param test returns a number that changes when the next test begins */
    public RandomDeviations(World world, long seed, IntSupplier test) {
        this.world = world;
        this.seed = seed;
        this.test = test;
    }

    private void drawMix() {
        if (drawnFor != test.getAsInt()) {
            drawnFor = test.getAsInt();
            rng = Rng.ofExecution(seed, drawnFor);
            stall = STALL.next(rng);
            longestMicros = STALL_MICROS.next(rng);
            slowActors = rng.chance(WITH_SLOW_ACTORS) ? new SlowActors(rng) : null;
            afterTimer = AFTER_TIMER.next(rng);
            preemption = rng.chance(WITH_PREEMPTIONS) ? PREEMPTION.next(rng) : 0;
            yields = rng.chance(WITH_YIELDS) ? MAX_YIELDS : 0;
            slowYields = MAX_YIELDS;
            stop = Stop.PREEMPTED;
            stallEndNanos = 0;
            waitedNanos = 0;
            waitsUntilNanos = world.nowNanos();
            decays.clear();
        }
    }

    @Override
    public int postponement(Pending pending) {
        drawMix();
        if (pending instanceof Timer timer && timer.armed()) {
            int late = rng.chance(stall * LIBRARY_FACTOR) ? (int) (longestMicros * rng.nextDouble()) : 0;
            boolean addsUp = SimulatedTime.dueNanos(timer) - world.nowNanos() < SHORT_TIMER_NANOS;
            return late > 0 && addsUp && !isTolerated(late) ? 0 : late;
        }
        int micros = (int) wantedMicros(pending);
        return micros > 0 && isTolerated(micros) ? micros : 0;
    }

    private double wantedMicros(Pending pending) {
        if (pending instanceof Resumption) {
            return switch (stop) {
                case TEST_YIELDS -> 0;
                case SLOW_ACTOR_YIELDS -> slowActors.nextWaitMicros(pending.receiver().name());
                case PREEMPTED -> PREEMPTION_MICROS.next(rng);
            };
        }
        // An actor's futures run independently of its mailbox, so they count as a separate actor.
        String actor = pending.receiver().name() + (pending.label().equals(Task.FUTURE) ? " Future" : "");
        if (slowActors != null) {
            return slowActors.nextWaitMicros(actor);
        }
        boolean routine = pending.isInternal() || pending.label().equals(Deviations.RESUME);
        Pending cause = world.port().handled();
        boolean followsApplication = !routine || cause != null && ofApplication.get((int) cause.serial());
        ofApplication.set((int) pending.serial(), followsApplication);
        if (strikes(actor, stall * (!routine ? 1 : followsApplication ? EFFECT_FACTOR : LIBRARY_FACTOR))) {
            return stallMicros(!followsApplication);
        }
        long untilTimer = nanosUntilTimer();
        if (untilTimer <= SimulatedTime.STALL_NANOS && rng.chance(afterTimer)) {
            return (double) untilTimer / NANOS_PER_MICRO + MICROS_AFTER_TIMER.next(rng);
        }
        return 0;
    }

    /** @param background true for a step unrelated to the test, whose stall must not shorten others */
    private double stallMicros(boolean background) {
        double rest = (double) (stallEndNanos - world.nowNanos()) / NANOS_PER_MICRO;
        if (rest > longestMicros / 10) {
            return rest * NESTED_SHARE.next(rng);
        }
        double micros = longestMicros * (1 + rng.nextDouble()) / 2;
        stallEndNanos = background ? stallEndNanos : world.nowNanos() + (long) micros * NANOS_PER_MICRO;
        return micros;
    }

    /** Returns true with a probability that decreases each time this method returns true for the same key. */
    private boolean strikes(String key, double probability) {
        boolean strikes = rng.chance(probability) && rng.chance(decays.getOrDefault(key, 1.0));
        if (strikes) {
            decays.put(key, decays.getOrDefault(key, 1.0) * DECAY);
        }
        return strikes;
    }

    private long nanosUntilTimer() {
        Pending first = world.time().firstTimer();
        return first == null ? Long.MAX_VALUE : Math.max(0, SimulatedTime.dueNanos(first) - world.nowNanos());
    }

    /** Decides whether a wait happens, and adds it to the total. Overlapping waits count once. */
    private boolean isTolerated(int micros) {
        long now = world.nowNanos();
        if (now > waitsUntilNanos) {
            waitedNanos = Math.max(0, waitedNanos - (now - waitsUntilNanos) * RECOVERY);
            waitsUntilNanos = now;
        }
        long added = Math.max(0, now + (long) micros * NANOS_PER_MICRO - waitsUntilNanos);
        double room = TOLERATED_NANOS / Math.max(TOLERATED_NANOS, waitedNanos);
        boolean tolerated = added == 0 || rng.chance(room * room * room * room);
        if (tolerated) {
            waitedNanos += added;
            waitsUntilNanos += added;
        }
        return tolerated;
    }

    @Override
    public Event impair(Packet packet) {
        Impairments all = world.network().impairments();
        if (impairedTest != test.getAsInt()) {
            impairedTest = test.getAsInt();
            impairments = new ImpairmentDraws(all.onLoopback(), Rng.ofExecution(~seed, impairedTest));
        }
        NetworkFault fault = impairments.at(packet, world);
        if (fault == null) {
            return null;
        }
        fault.applyTo(world);
        return fault.atPacket(all.arrivals(packet.source(), packet.destination()) + 1);
    }

    @Override
    public boolean preempts(String location, boolean shared) {
        drawMix();
        stop = Stop.PREEMPTED;
        if (location.equals(Deviations.AFTER_SEND)) {
            return preemptsAfterSend(world.port().running().name());
        }
        boolean afterEffect = world.history().size() != created && world.history().createdInStep() > 0;
        created = world.history().size();
        return preempts(location, afterEffect || shared ? 1 : UNSHARED_FACTOR);
    }

    @Override
    public boolean wakesSpuriously(String location) {
        drawMix();
        return strikes(location + " wakes", stall);
    }

    private boolean preemptsAfterSend(String sender) {
        boolean othersAreReady = !world.ready().isEmpty();
        if (othersAreReady && TestProgram.isTestThread(sender) && yields-- > 0) {
            stop = Stop.TEST_YIELDS;
            return true;
        } else if (slowActors != null) {
            stop = Stop.SLOW_ACTOR_YIELDS;
            return othersAreReady && !TestProgram.isTestThread(sender) && slowActors.contains(sender)
                    && slowYields-- > 0;
        }
        boolean hasStalled = decays.containsKey(sender);
        Pending handled = world.port().handled();
        double factor = handled == null || !ofApplication.get((int) handled.serial())
                ? LIBRARY_FACTOR * UNSHARED_FACTOR
                : handled.isInternal() ? LIBRARY_FACTOR : EFFECT_FACTOR;
        return othersAreReady && hasStalled && strikes(sender + " yields", 1)
                || preempts(sender + " " + Deviations.AFTER_SEND, factor);
    }

    private boolean preempts(String key, double factor) {
        return preemption > 0 && strikes(key, preemption * factor)
                && (!world.ready().isEmpty() || nanosUntilTimer() <= SimulatedTime.STALL_NANOS);
    }
}

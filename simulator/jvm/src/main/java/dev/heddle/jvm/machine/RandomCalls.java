package dev.heddle.jvm.machine;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.statics.RandomBits;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The random generators, except {@linkplain SecureRandomCalls the secure ones}. In a simulation, an unseeded generator
 * takes its seed from the running node's generator. {@link Random} and {@link ThreadLocalRandom} take every value from
 * there, because the JDK and the runtimes share their instances between executions.
 */
public final class RandomCalls {
    private static final String ALGORITHM = "jdk.internal.random.";
    private static final long SEED = Memory.offset(Random.class, "seed");
    /** The seed that marks a {@link Random} that was created without one. */
    private static final long UNSEEDED = 0x4EDD1E5EED5L;
    private static final Random SHUFFLER = new Random(UNSEEDED);
    private static final long UNSEEDED_STATE = state(SHUFFLER);

    private RandomCalls() {}

    private static long draw() {
        return RandomBits.draw(Carrier.current());
    }

    private static long state(Random random) {
        AtomicLong seed = (AtomicLong) Memory.UNSAFE.getReference(random, SEED);
        return seed == null ? 0 : seed.get();
    }

    /**
     * Marks a new generator as unseeded. A real seed would not work, because the generator may be kept for later
     * executions. The constructor XORs the result with the clock, which leaves {@link #UNSEEDED}.
     */
    @Intercept.Body("java.util.Random.seedUniquifier")
    public static long seedUniquifier() {
        return UNSEEDED ^ ClockCalls.nanoTime();
    }

    public static boolean isUnseeded(Random random) {
        return Carrier.current() != null && (random instanceof ThreadLocalRandom || state(random) == UNSEEDED_STATE);
    }

    @Intercept.Body(value = "java.util.Random.next", when = "isUnseeded")
    public static int next(Random random, int bits) {
        return (int) (draw() >>> (Long.SIZE - bits));
    }

    /** Uses the polar method, but discards its second value, which could leak into the next execution. */
    @Intercept.Body(value = "java.util.Random.nextGaussian", when = "isUnseeded")
    public static double nextGaussian(Random random) {
        double x;
        double square;
        do {
            x = 2 * nextDouble() - 1;
            double y = 2 * nextDouble() - 1;
            square = x * x + y * y;
        } while (square >= 1 || square == 0);
        return x * StrictMath.sqrt(-2 * StrictMath.log(square) / square);
    }

    @Intercept.Body({"java.lang.Math.random", "java.lang.StrictMath.random"})
    public static double nextDouble() {
        return (draw() >>> 11) * 0x1.0p-53;
    }

    @Intercept.Body("java.util.concurrent.ThreadLocalRandom.nextSeed")
    public static long nextSeed() {
        return draw();
    }

    /** Returns the same probe for all threads. Pools choose a queue by this number. */
    @Intercept.Body("java.util.concurrent.ThreadLocalRandom.getProbe")
    public static int probe() {
        return 1;
    }

    /**
     * Returns random bits for the JDK's internal choices. These choices differ between JDK versions, so they must not
     * draw from the node's generator.
     */
    @Intercept.Body("java.util.concurrent.ThreadLocalRandom.nextSecondarySeed")
    public static int nextSecondarySeed() {
        return (int) RandomBits.drawAside(Carrier.current());
    }

    /** Returns the generator used by {@link Collections#shuffle(List)}. */
    @Intercept.Read("java.util.Collections.r")
    public static Object shuffler(Object real) {
        return Carrier.current() == null ? real : SHUFFLER;
    }

    /** Returns the counter from which an algorithm takes the seed of a new generator. */
    @Intercept.Read({"java.util.SplittableRandom.defaultGen", ALGORITHM + "L32X64MixRandom.defaultGen",
        ALGORITHM + "L64X128MixRandom.defaultGen", ALGORITHM + "L64X128StarStarRandom.defaultGen",
        ALGORITHM + "L64X256MixRandom.defaultGen", ALGORITHM + "L64X1024MixRandom.defaultGen",
        ALGORITHM + "L128X128MixRandom.defaultGen", ALGORITHM + "L128X256MixRandom.defaultGen",
        ALGORITHM + "L128X1024MixRandom.defaultGen", ALGORITHM + "Xoroshiro128PlusPlus.defaultGen",
        ALGORITHM + "Xoshiro256PlusPlus.DEFAULT_GEN"})
    public static Object seeds(Object real) {
        return Carrier.current() == null ? real : new AtomicLong(draw());
    }

    /**
     * Returns the first value of a real counter of {@link #seeds}. With {@code java.util.secureRandomSeed}, the JDK
     * would draw it in whichever execution first uses the algorithm.
     */
    @Intercept.Body("jdk.internal.util.random.RandomSupport.initialSeed")
    public static long initialSeed() {
        return Unsimulated.call(() -> ThreadLocalRandom.current().nextLong());
    }

    /** Returns the salt that determines the first index of an iteration over {@link Set#of} and {@link Map#of}. */
    @Intercept.Read("java.util.ImmutableCollections.SALT32L")
    public static long salt(long real) {
        Carrier carrier = Carrier.current();
        return carrier == null ? real : salt(carrier);
    }

    @Intercept.Read("java.util.ImmutableCollections.REVERSE")
    public static boolean reverse(boolean real) {
        Carrier carrier = Carrier.current();
        return carrier == null ? real : (salt(carrier) & 1) == 0;
    }

    /**
     * Returns a salt derived from the seed. Initializers and the background process get a constant, because their
     * results may be kept for later executions.
     */
    private static long salt(Carrier carrier) {
        if (carrier.outlivesExecution()) {
            return Mix64.mix(1) >>> Integer.SIZE;
        }
        carrier.process().recordVariation();
        return Mix64.mix(SimulatedProcess.of(carrier).statics().seed() + 1) >>> Integer.SIZE;
    }
}

package dev.heddle.jvm.machine;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.statics.RandomBits;
import dev.heddle.jvm.thread.Carrier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** The random generators. In a simulation, unseeded ones draw from the running node's generator. */
public final class RandomCalls {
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

    /** Fills an array with random bytes. {@link UUID#randomUUID} uses this method too. */
    @Intercept.Body("java.security.SecureRandom.nextBytes")
    public static void nextBytes(Object random, byte[] bytes) {
        for (int i = 0; i < bytes.length; i += Long.BYTES) {
            long bits = draw();
            for (int k = i; k < Math.min(bytes.length, i + Long.BYTES); k++, bits >>>= Byte.SIZE) {
                bytes[k] = (byte) bits;
            }
        }
    }

    @Intercept.Body("java.security.SecureRandom.generateSeed")
    public static byte[] generateSeed(Object random, int count) {
        byte[] bytes = new byte[count];
        nextBytes(random, bytes);
        return bytes;
    }

    @Intercept.Body({"java.util.random.RandomGenerator.getDefault", "java.util.random.RandomGenerator.of"})
    public static Object defaultGenerator() {
        return new Random(UNSEEDED);
    }

    /** Returns the generator used by {@link Collections#shuffle(List)}. */
    @Intercept.Read("java.util.Collections.r")
    public static Object shuffler(Object real) {
        return Carrier.current() == null ? real : SHUFFLER;
    }

    @Intercept.Read("java.util.SplittableRandom.defaultGen")
    public static Object splitter(Object real) {
        return Carrier.current() == null ? real : new AtomicLong(draw());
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

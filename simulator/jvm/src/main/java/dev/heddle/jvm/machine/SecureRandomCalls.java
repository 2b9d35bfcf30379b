package dev.heddle.jvm.machine;

import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.statics.RandomBits;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import java.security.DrbgParameters;
import java.security.SecureRandom;
import java.security.SecureRandomParameters;

/**
 * The entropy below {@link SecureRandom}, which comes from the running node's generator.
 *
 * <p>The real algorithm runs if the application determines its output, by seeding it before its first use or by
 * supplying the implementation. Any other generator returns the entropy itself. No program can tell the difference, and
 * such a generator has no state, so the JDK can share one between executions and workers.
 */
public final class SecureRandomCalls {
    private static final long IMPLEMENTATION = Memory.offset(SecureRandom.class, "secureRandomSpi");
    /** A field that the JDK keeps only for its serialized form. It holds one of the three following values. */
    private static final long SEEDING = Memory.offset(SecureRandom.class, "counter");
    private static final long UNUSED = 0;
    private static final long SEEDED_BY_APPLICATION = 1;
    private static final long SEEDED_BY_ITSELF = 2;
    private static final int NONCE_BYTES = 16;

    private SecureRandomCalls() {}

    private static long seeding(SecureRandom random) {
        return Memory.UNSAFE.getLong(random, SEEDING);
    }

    /** Records the first seed. Later ones only add to it. */
    private static void recordSeeding(SecureRandom random, long seeding) {
        if (Carrier.current() != null && seeding(random) == UNUSED) {
            Memory.UNSAFE.putLong(random, SEEDING, seeding);
        }
    }

    /**
     * Makes the default algorithm behave as {@code NativePRNG}, for which a seed only adds to the entropy. The real
     * default depends on the JVM's options, and on the providers of whichever process first fills a cache of the JDK.
     */
    @Intercept.BeforeBody("java.security.SecureRandom.getDefaultPRNG")
    public static void beforeDefaultAlgorithm(SecureRandom random) {
        recordSeeding(random, SEEDED_BY_ITSELF);
    }

    @Intercept.BeforeBody("java.security.SecureRandom.setSeed")
    public static void beforeSeeding(SecureRandom random, byte[] seed) {
        if (seed != null) {
            recordSeeding(random, SEEDED_BY_APPLICATION);
        }
    }

    /** Returns true if the code under test has chosen an implementation of its own. */
    private static boolean isSupplied(SecureRandom random) {
        Object implementation = Memory.UNSAFE.getReference(random, IMPLEMENTATION);
        if (seeding(random) == SEEDED_BY_ITSELF || implementation == null) {
            return false;
        }
        Class<?> type = implementation.getClass();
        return !type.getModule().isNamed() && Unsimulated.call(() -> RewriterOwner.of(type.getClassLoader()) != null);
    }

    public static boolean seedsItself(SecureRandom random) {
        return Carrier.current() != null && seeding(random) != SEEDED_BY_APPLICATION && !isSupplied(random);
    }

    @Intercept.Body(value = "java.security.SecureRandom.nextBytes", when = "seedsItself")
    public static void nextBytes(SecureRandom random, byte[] bytes) {
        recordSeeding(random, SEEDED_BY_ITSELF);
        fill(bytes);
    }

    /** Returns false for parameters that the algorithm does not support, so that it throws its own exception. */
    public static boolean seedsItselfAndSupports(SecureRandom random, byte[] bytes, SecureRandomParameters wanted) {
        if (!seedsItself(random) || !(wanted instanceof DrbgParameters.NextBytes request)
                || !(random.getParameters() instanceof DrbgParameters.Instantiation offer)) {
            return false;
        }
        return request.getStrength() <= offer.getStrength()
                && (!request.getPredictionResistance() || offer.getCapability().supportsPredictionResistance());
    }

    @Intercept.Body(value = "java.security.SecureRandom.nextBytes", when = "seedsItselfAndSupports")
    public static void nextBytes(SecureRandom random, byte[] bytes, SecureRandomParameters wanted) {
        nextBytes(random, bytes);
    }

    public static boolean readsEntropy(SecureRandom random, int count) {
        return Carrier.current() != null && count >= 0 && !isSupplied(random);
    }

    @Intercept.Body(value = "java.security.SecureRandom.generateSeed", when = "readsEntropy")
    public static byte[] generateSeed(SecureRandom random, int count) {
        return entropy(count);
    }

    /** Replaces the read from {@code /dev/urandom}. */
    @Intercept.Body("sun.security.provider.NativePRNG$RandomIO.implNextBytes")
    public static void readDevice(Object device, byte[] bytes) {
        fill(bytes);
    }

    /** Drops a seed, which would go to {@code /dev/random} and to a generator that the whole JVM shares. */
    @Intercept.Body("sun.security.provider.NativePRNG$RandomIO.implSetSeed")
    public static void writeDevice() {}

    @Intercept.Body("sun.security.provider.AbstractDrbg.getEntropyInput")
    public static byte[] entropyInput(Object drbg, int minEntropy, int minLength) {
        return entropy(minLength);
    }

    /** Returns the process's own counter, which makes two DRBGs with the same seed differ. */
    @Intercept.Read("sun.security.provider.AbstractDrbg$NonceProvider.block")
    public static Object nonce(Object real) {
        StaticState state = StaticCalls.state();
        return state == null ? real : state.value("DRBG nonce", () -> new byte[NONCE_BYTES]);
    }

    private static byte[] entropy(int count) {
        byte[] bytes = new byte[count];
        fill(bytes);
        return bytes;
    }

    private static void fill(byte[] bytes) {
        for (int i = 0; i < bytes.length; i += Long.BYTES) {
            long bits = RandomBits.draw(Carrier.current());
            for (int k = i; k < Math.min(bytes.length, i + Long.BYTES); k++, bits >>>= Byte.SIZE) {
                bytes[k] = (byte) bits;
            }
        }
    }
}

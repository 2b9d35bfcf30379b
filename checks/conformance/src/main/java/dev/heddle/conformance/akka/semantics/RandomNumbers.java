package dev.heddle.conformance.akka.semantics;

import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Host;
import java.security.DrbgParameters;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** The JDK's random generators. Two unseeded generators agree too rarely for that to count as an outcome. */
final class RandomNumbers {
    private RandomNumbers() {}

    private static final class Sevens extends SecureRandomSpi {
        private static final long serialVersionUID = 1;

        @Override
        protected void engineSetSeed(byte[] seed) {}

        @Override
        protected void engineNextBytes(byte[] bytes) {
            Arrays.fill(bytes, (byte) 7);
        }

        @Override
        protected byte[] engineGenerateSeed(int count) {
            return new byte[] {7};
        }
    }

    private static String thrownBy(Runnable call) {
        try {
            call.run();
            return "nothing";
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    private static SecureRandom seeded(String algorithm) throws GeneralSecurityException {
        SecureRandom random = SecureRandom.getInstance(algorithm);
        random.setSeed(42);
        return random;
    }

    private static long seededAfterUse() throws GeneralSecurityException {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        random.nextInt();
        random.setSeed(42);
        return random.nextLong();
    }

    @Allows("L64X128MixRandom Xoshiro256PlusPlus L32X64MixRandom SecureRandom")
    static Object namedGenerators(Host host) {
        return String.join(" ", RandomGenerator.SplittableGenerator.of("L64X128MixRandom").split().getClass()
                .getSimpleName(), RandomGenerator.of("Xoshiro256PlusPlus").getClass().getSimpleName(),
                RandomGenerator.getDefault().getClass().getSimpleName(),
                RandomGenerator.of("SecureRandom").getClass().getSimpleName());
    }

    @Allows("false")
    static Object unseededGeneratorsAgree(Host host) throws Exception {
        for (RandomGeneratorFactory<?> factory : RandomGeneratorFactory.all().toList()) {
            if (repeats(() -> factory.create().nextLong())) {
                return true;
            }
        }
        return false;
    }

    @Allows("true")
    static Object seededSha1Repeats(Host host) throws Exception {
        return repeats(() -> seeded("SHA1PRNG").nextLong());
    }

    @Allows("false false false")
    static Object seedThatOnlyAddsRepeats(Host host) throws Exception {
        return repeats(RandomNumbers::seededAfterUse) + " " + repeats(() -> seeded("NativePRNG").nextLong()) + " "
                + repeats(() -> seeded("DRBG").nextLong());
    }

    private static boolean repeats(Callable<Long> draw) throws Exception {
        long first = draw.call();
        return first == draw.call();
    }

    @Allows("7070707 [7]")
    static Object ownImplementation(Host host) {
        SecureRandom random = new SecureRandom(new Sevens(), null) {
            private static final long serialVersionUID = 1;
        };
        return Integer.toHexString(random.nextInt()) + " " + Arrays.toString(random.generateSeed(1));
    }

    @Allows("IllegalArgumentException IllegalArgumentException UnsupportedOperationException IllegalArgumentException")
    static Object invalidRequests(Host host) throws Exception {
        SecureRandom sha1 = SecureRandom.getInstance("SHA1PRNG");
        SecureRandom drbg = SecureRandom.getInstance("DRBG");
        var tooStrong = DrbgParameters.nextBytes(512, false, null);
        return String.join(" ", thrownBy(() -> RandomGenerator.of("unknown")), thrownBy(() -> sha1.generateSeed(-1)),
                thrownBy(() -> sha1.nextBytes(new byte[1], tooStrong)),
                thrownBy(() -> drbg.nextBytes(new byte[1], tooStrong)));
    }
}

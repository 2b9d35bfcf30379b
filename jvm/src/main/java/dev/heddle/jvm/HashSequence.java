package dev.heddle.jvm;

import dev.heddle.harness.library.SpecialCase;
import dev.heddle.harness.random.Mix64;
import java.util.HashMap;
import java.util.Map;

/**
 * A source of identity hashes. Each class has a counter of its own, so that the hashes of the application's objects do
 * not depend on the objects that the JDK hashes during its lazy initialization.
 */
final class HashSequence {

    private final Map<String, int[]> counts = new HashMap<>();

    /**
     * Returns the next hash for an object of a class. The first hash of each class ignores the seed, because its object
     * may be a singleton that outlives the execution.
     */
    long next(String className, long seed) {
        int[] count = counts.get(className);
        if (count == null) {
            count = new int[1];
            counts.put(className, count);
        }
        boolean seeded = count[0] > 0 && !SpecialCase.HASHED_WITHOUT_SEED.appliesTo(className);
        return Mix64.mix((seeded ? seed : 0) + className.hashCode(), count[0]++);
    }
}

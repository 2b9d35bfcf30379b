package dev.heddle.jvm.spin;

import dev.heddle.jvm.rewriting.Memory;
import java.util.Set;

/** The exceptions that a thread has caught since its last wait. Only new stack traces cost simulated time. */
public final class CaughtExceptions {

    /** The number of exceptions that consume no simulated time, because libraries catch many during startup. */
    private static final int FREE = 1_000;

    /** The exception types that the JIT may preallocate. Their simulated cost must not depend on the JIT. */
    private static final Set<Class<?>> IMPLICIT = Set.of(NullPointerException.class, ArithmeticException.class,
            ArrayIndexOutOfBoundsException.class, ArrayStoreException.class, ClassCastException.class);

    private Throwable previous;
    private long count;

    public void reset() {
        count = 0;
    }

    /** Counts an exception, and returns true if it consumes simulated time. */
    public boolean record(Throwable thrown) {
        boolean isReused = thrown == previous;
        previous = thrown;
        count++;
        if (count <= FREE) {
            return false;
        }
        if (IMPLICIT.contains(thrown.getClass())) {
            return true;
        }
        return !isReused && hasStackTrace(thrown);
    }

    private static boolean hasStackTrace(Throwable thrown) {
        return Memory.UNSAFE.getInt(thrown, Memory.offset(Throwable.class, "depth")) > 0;
    }
}

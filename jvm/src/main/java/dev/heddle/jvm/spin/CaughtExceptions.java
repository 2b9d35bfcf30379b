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
    public boolean charge(Throwable thrown) {
        boolean reused = thrown == previous;
        previous = thrown;
        return ++count > FREE && (IMPLICIT.contains(thrown.getClass())
                || !reused && Memory.UNSAFE.getInt(thrown, Memory.offset(Throwable.class, "depth")) > 0);
    }
}

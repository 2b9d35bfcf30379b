package dev.heddle.jvm.spin;

import dev.heddle.jvm.rewriting.Memory;
import java.util.Set;

/** The exceptions that one thread has caught since its last wait. Only those with a new stack trace take time. */
public final class CaughtExceptions {

    /** The number of exceptions that cost nothing, because libraries catch many while they start. */
    private static final int FREE = 1_000;

    /** The types that the optimizing compiler may preallocate, which must not change their cost. */
    private static final Set<Class<?>> IMPLICIT = Set.of(NullPointerException.class, ArithmeticException.class,
            ArrayIndexOutOfBoundsException.class, ArrayStoreException.class, ClassCastException.class);

    private Throwable previous;
    private long count;

    public void reset() {
        count = 0;
    }

    /** Counts an exception, and returns true if the thread has to pay for it. */
    public boolean charge(Throwable thrown) {
        boolean reused = thrown == previous;
        previous = thrown;
        return ++count > FREE && (IMPLICIT.contains(thrown.getClass())
                || !reused && Memory.UNSAFE.getInt(thrown, Memory.offset(Throwable.class, "depth")) > 0);
    }
}

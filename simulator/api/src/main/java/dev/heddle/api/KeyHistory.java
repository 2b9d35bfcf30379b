package dev.heddle.api;

import java.util.List;
import java.util.Optional;

/** The operations on one key of a workload, so far. */
public interface KeyHistory {
    /** Returns the operations in the order in which they began. */
    List<Invocation> operations();

    /** Returns the operation that has tried to store a value. */
    Optional<Invocation> writerOf(int value);
}

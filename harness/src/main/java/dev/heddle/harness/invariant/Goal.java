package dev.heddle.harness.invariant;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * An invariant as the recovery phase sees it.
 *
 * @param within the time that the invariant may take after faults stop, or null if it has the whole recovery phase
 * @param awaited returns true while the invariant is not satisfied yet
 * @param violation returns the violation if the recovery phase were over now, or null
 * @param queries returns the queries whose replies the invariant awaits
 */
public record Goal(
        Duration within, BooleanSupplier awaited, Supplier<Violation> violation, Supplier<List<Query>> queries) {}

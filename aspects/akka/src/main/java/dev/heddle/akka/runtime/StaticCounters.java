package dev.heddle.akka.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One process's copies of Akka's static counters, whose values appear in messages and actor names. Akka's
 * own counters never change, so each execution starts with the same values, and workers can share Akka's classes.
 */
public final class StaticCounters {
    /** The original counters, each paired with its copy. Using a map would assign identity hashes to the originals. */
    private final List<Copy> copies = new ArrayList<>();

    private record Copy(Number original, Number value) {
        static Copy of(Number original, Number from) {
            return from instanceof AtomicInteger
                    ? new Copy(original, new AtomicInteger(from.intValue()))
                    : new Copy(original, new AtomicLong(from.longValue()));
        }
    }

    /** Returns the copy of an {@link AtomicInteger} or an {@link AtomicLong}. */
    public synchronized Number copyOf(Number original) {
        for (Copy copy : copies) {
            // Akka passes some counters on to other objects, which then ask for a copy of the copy.
            if (copy.original == original || copy.value == original) {
                return copy.value;
            }
        }
        copies.add(Copy.of(original, original));
        return copies.getLast().value;
    }

    /** Returns an action that restores all counters to their current values. */
    public Runnable snapshot() {
        List<Copy> now = copies.stream().map(copy -> Copy.of(copy.original, copy.value)).toList();
        return () -> {
            copies.clear();
            now.forEach(copy -> copies.add(Copy.of(copy.original, copy.value)));
        };
    }
}

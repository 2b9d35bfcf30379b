package dev.heddle.canary;

import java.time.DayOfWeek;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends values that differ between runs of a real JVM, and that Heddle derives from the seed. */
public final class Habits extends Canary {
    private static final AtomicInteger TOTAL = new AtomicInteger();

    public Habits() {
        super(() -> List.of(
                String.join("", Set.of("a", "b", "c")), new HashSet<>(List.of(DayOfWeek.values())).toString(),
                new Object().hashCode(), LocalTime.now().getHour(), TOTAL.incrementAndGet(),
                CompletableFuture.supplyAsync(Math::random).join()));
    }
}

package dev.heddle.harness.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.random.Rng;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The waits that give the actors of a test their priorities. */
class SlowActorsTest {
    private final List<SlowActors> drawn =
            IntStream.range(0, 200).mapToObj(seed -> new SlowActors(new Rng(seed))).toList();

    private static double waitedMicros(SlowActors slow, String actor, int steps) {
        return DoubleStream.generate(() -> slow.nextWaitMicros(actor)).limit(steps).sum();
    }

    @Test
    void anActorOftenFallsBehindManyStepsOfOthers() {
        long behind = drawn.stream()
                .filter(slow -> waitedMicros(slow, "a", 1) > waitedMicros(slow, "b", 20) + waitedMicros(slow, "c", 20))
                .count();
        assertTrue(behind >= drawn.size() / 10, "behind in " + behind);
    }

    @Test
    void onlySlowActorsWait() {
        drawn.forEach(slow -> assertEquals(slow.contains("a"), slow.nextWaitMicros("a") > 0));
    }

    @Test
    void theWaitsOfABusyActorShrink() {
        drawn.forEach(slow -> assertTrue(waitedMicros(slow, "a", 100) >= 2 * waitedMicros(slow, "a", 100)));
    }
}

package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The schedulers order the threads of a scenario. */
@ExtendWith(Rewritten.class)
class InterleavingTest {
    /** The threads have to alternate, which preemptions of a fixed length hardly ever achieve. */
    @Test
    void aSearchMakesAnOptimisticUpdateFailRepeatedly() {
        assertEquals(Set.of("", "gave up"), new Simulation(() -> {
            AtomicInteger stock = new AtomicInteger();
            start("a", () -> {
                for (int attempt = 0; attempt < 4; attempt++) {
                    int seen = stock.get();
                    if (stock.compareAndSet(seen, seen + 100)) {
                        return;
                    }
                }
                note("gave up");
            });
            start("b", () -> IntStream.range(0, 20).forEach(i -> stock.incrementAndGet()));
        }).withPreemptions(10).distinctTranscripts(300));
    }
}

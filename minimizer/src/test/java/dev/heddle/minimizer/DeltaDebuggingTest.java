package dev.heddle.minimizer;

import static dev.heddle.minimizer.ReductionsTest.EXPLANATION;
import static dev.heddle.minimizer.ReductionsTest.all;
import static dev.heddle.minimizer.ReductionsTest.execution;
import static dev.heddle.minimizer.ReductionsTest.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeltaDebuggingTest {
    private static List<Integer> sizes(int events) {
        return DeltaDebugging.halving(events).stream().map(DeltaDebugging::size).toList();
    }

    @Test
    void theSizeIsHalvedUntilOnlySingleEventsAreLeft() {
        assertEquals(List.of(8, 4, 2), sizes(16));
        assertEquals(List.of(50, 25, 12, 6, 3), sizes(101));
        assertEquals(List.of(), sizes(3));
    }

    @Test
    void eachChunkIsRemovedWithBothMatchings() {
        Execution five = execution("boot n1", "boot n2", "boot n3", "crash n1", "crash n2");

        assertEquals(List.of(
                "FIRST_OF_KIND boot n1; boot n2; boot n3; crash n1",
                "IN_TURN boot n1; boot n2; boot n3; crash n1",
                "FIRST_OF_KIND boot n1; boot n2; crash n2",
                "IN_TURN boot n1; boot n2; crash n2",
                "FIRST_OF_KIND boot n3; crash n1; crash n2",
                "IN_TURN boot n3; crash n1; crash n2"),
                all(new DeltaDebugging(2), five).stream().map(one -> one.matching() + " " + lines(one)).toList());
    }

    @Test
    void chunksCoverEverything() {
        List<Candidate> candidates = all(new DeltaDebugging(2), EXPLANATION);
        for (Event event : EXPLANATION.events()) {
            assertTrue(candidates.stream().anyMatch(c -> !c.schedule().events().contains(event)), event.toString());
        }
    }

    @Test
    void chunksKeepTheEndOfASchedule() {
        Execution timed = execution("at 1s crash n1", "at 2s crash n2", "at 3s crash n3", "at 4s end");
        assertEquals("at 1s crash n1; at 2s crash n2; at 4s end", lines(all(new DeltaDebugging(2), timed).getFirst()));
    }
}

package dev.heddle.minimizer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.StepId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitsTest {
    private static List<Event> events(String... lines) {
        return Stream.of(lines).map(line -> Faults.VOCABULARY.parse("at 0s " + line)).toList();
    }

    @Test
    void aPreemptionIsRemovedWithItsPostponementAndLaterOnesAreRenumbered() {
        List<Event> all = events("preempt n1/a at A.java:1 #3", "postpone n1/a resume at A.java:1 #1 by 5us",
                "preempt n1/b at A.java:1 #4", "postpone n1/b resume at A.java:1 #1 by 6us",
                "preempt n1/a at A.java:1 #8", "postpone n1/a resume at A.java:1 #2 by 7us");

        assertEquals(events("preempt n1/b at A.java:1 #4", "postpone n1/b resume at A.java:1 #1 by 6us",
                "preempt n1/a at A.java:1 #8", "postpone n1/a resume at A.java:1 #1 by 7us"),
                Edits.without(all, index -> index == 0));
    }

    /** The first steps must wait for the others, and each removal makes their exact waits too short. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void exactWaitsAreStretchedSoThatTheOthersCanBeRemoved(int needed) {
        List<Event> all = IntStream.rangeClosed(1, 100)
                .<Event>mapToObj(i -> new At(0, new Postpone(new StepId("n1", "step", i), i <= needed ? 50 : 1)))
                .toList();
        Fake fake = new Fake(events -> events.stream().map(event -> (Postpone) At.plain(event))
                .filter(wait -> wait.step().occurrence() <= needed && wait.micros() >= 150 - events.size())
                .count() == needed ? FakeMinimizers.WANTED : null);
        Schedule schedule = new Schedule(Header.of("test", 1, 1).withTiming(Timing.SIMULATED), all);

        Execution smallest =
                LocalSearch.minimize(fake, Fake.execution(schedule, FakeMinimizers.WANTED), () -> false).execution();

        assertEquals(needed, smallest.events().size());
        assertTrue(fake.runs() < 100, fake.runs() + " replays");
    }
}

package dev.heddle.harness.run.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.SpuriousWakeup;
import dev.heddle.harness.schedule.event.StepId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviationListTest {
    private final DeviationList race = of(new Preempt("test/Thread-0", "Till.java:9", 1),
            new Postpone(new StepId("test/Thread-0", "resume at Till.java:9", 1), 9_990),
            new Preempt("test/Thread-1", "Till.java:9", 2));

    private static DeviationList of(Event... events) {
        return new DeviationList(IntStream.range(0, events.length)
                .mapToObj(i -> new NumberedEvent(i + 1, new At(0, events[i]))).toList());
    }

    private static List<String> lines(DeviationList list) {
        return list.events().stream().map(event -> At.plain(event.event()).line()).toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            test/Thread-1,      test/Thread-2,      test/Thread-9,      test/Thread-10
            test/Thread-1,      test/Thread-2,      test/Thread-0,      test/Thread-0
            test/Thread-1,      test/Thread-2,      test/worker-1,      test/worker-1
            test/pool-1-task-1, test/pool-2-task-1, test/pool-1-task-3, test/pool-2-task-3
            test/Cart$a,        test/Cart$b,        test/Cart$c,        test/Cart$d
            jvm1/Thread-1,      jvm1/Thread-2,      jvm2/Thread-1,      jvm2/Thread-1
            test/uploader,      test/sender,        test/uploader,      test/sender
            """)
    void aShiftRenamesTheLaterNamesOfItsSeries(String from, String to, String owner, String expected) {
        assertEquals(expected, new OwnerShift(from, to).apply(owner));
    }

    @Test
    void theNamingInWhichAllOwnersExistComesFirst() {
        OwnerNamings namings = new OwnerNamings(new LinkedHashSet<>(List.of("test", "test/Thread-1", "test/Thread-2")));

        assertEquals(List.of("test/Thread-1", "test/Thread-1", "test/Thread-2"), namings.of(race).getFirst().owners());
    }

    @Test
    void theEventsOfALineMoveWithItsFirstPreemption() {
        assertEquals(List.of("preempt test/Thread-1 at Till.java:12",
                "postpone test/Thread-1 resume at Till.java:12 #1 by 9990us",
                "preempt test/Thread-2 at Till.java:12 #2"),
                lines(race.following(of(new Preempt("test/Thread-1", "Till.java:12", 1)).events())));
    }

    @Test
    void longerDelaysShareTheirTimeAndStayWithinAStall() {
        assertEquals(List.of("preempt test/Thread-0 at Till.java:9",
                "postpone test/Thread-0 resume at Till.java:9 #1 by 10000us",
                "preempt test/Thread-1 at Till.java:9 #2",
                "postpone test/Thread-1 resume at Till.java:9 #1 by 50us"), lines(race.longerBy(100)));
    }

    @Test
    void aSpuriousWakeupGoesToTheNearestWaitOfItsThread() {
        StepSites steps = new StepSites();
        steps.add(new StepId("test/worker", "resume", 1));
        steps.add(new SpuriousWakeup("test/other", "Till.java:9", 1).step());
        steps.add(new SpuriousWakeup("test/worker", "Till.java:40", 1).step());
        steps.add(new SpuriousWakeup("test/worker", "Till.java:12", 1).step());

        assertEquals(List.of("spurious-wakeup test/worker at Till.java:12"),
                lines(of(new SpuriousWakeup("test/worker", "Till.java:9", 1))
                        .withSteps(wait -> steps.candidates(wait).getFirst())));
    }
}

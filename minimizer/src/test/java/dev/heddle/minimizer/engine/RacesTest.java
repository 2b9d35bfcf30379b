package dev.heddle.minimizer.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.minimizer.Minimizer;
import dev.heddle.minimizer.MinimizerListener;
import dev.heddle.minimizer.MinimizerOptions;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Minimizing with preemptions, holds and arrivals. */
class RacesTest {
    private static String minimized(Timing timing, String events) {
        RunOptions options = RunOptions.on(NetworkKind.FIFO).withTiming(timing);
        Minimizer minimizer = new Minimizer(
                () -> new EngineExperiment(nodes -> new Racy(), Set.of("counted"), options),
                MinimizerOptions.DEFAULT, MinimizerListener.NONE);
        Schedule schedule = new Schedule(
                Header.of("racy", 1, 1).withTiming(timing), events.lines().map(Faults.VOCABULARY::parse).toList());
        return minimizer.run(schedule).execution().events().stream()
                .map(event -> At.plain(event).line() + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void onlyTheNeededPreemptionStaysInAsynchronousTime() {
        assertEquals("""
                boot n1
                preempt n1 at Racy.java:7
                command c1 -> n1 add
                deliver c1 -> n1 add #1
                run n1 work#1
                run n1 resume at Racy.java:7#1
                """, minimized(Timing.ASYNCHRONOUS, """
                boot n1
                preempt n1/other at Other.java:1
                command c1 -> n1 add
                preempt n1 at Racy.java:7
                deliver c1 -> n1 add #1
                command c2 -> n1 add
                arrive c2 -> n1 add #1
                run n1 resume at Racy.java:7#1
                run n1 work#1
                preempt n1 at Racy.java:7
                deliver c2 -> n1 add #1
                run n1 work#2
                run n1 resume at Racy.java:7#2
                """));
    }

    @Test
    void onlyTheNeededPreemptionStaysInSimulatedTime() {
        assertEquals("""
                preempt n1 at Racy.java:7
                command c1 -> n1 add
                end
                """, minimized(Timing.SIMULATED, """
                at 0s hold n1 for 3ms
                at 0s command c1 -> n1 add
                at 0s preempt n1/other at Other.java:1
                at 1s preempt n1 at Racy.java:7
                at 1s command c1 -> n1 add
                at 2s end
                """));
    }

    /** A later occurrence counts operations that are removed, so it has to be lowered together with them. */
    @Test
    void aPreemptionMovesToAnEarlierOccurrence() {
        assertEquals("""
                preempt n1 at Racy.java:7
                command c1 -> n1 add
                end
                """, minimized(Timing.SIMULATED, """
                at 0s preempt n1 at Racy.java:7 #3
                at 0s command c1 -> n1 add
                at 1s command c1 -> n1 add
                at 2s command c1 -> n1 add
                at 3s end
                """));
    }

    @Test
    void onlyTheNeededHoldStays() {
        assertEquals("""
                command c1 -> n1 later
                hold n1/worker for 50ms
                command c1 -> n1 check
                end
                """, minimized(Timing.SIMULATED, """
                at 0s command c1 -> n1 later
                at 0s hold n1 for 1ms
                at 0s hold n1/worker for 50ms
                at 0.03s command c1 -> n1 check
                at 1s end
                """));
    }

    @Test
    void aNeedlessArrivalIsRemoved() {
        assertEquals("""
                boot n1
                command c1 -> n1 spoil
                deliver c1 -> n1 spoil #1
                """, minimized(Timing.ASYNCHRONOUS, """
                boot n1
                command c1 -> n1 count
                command c2 -> n1 spoil
                arrive c1 -> n1 count #1
                arrive c2 -> n1 spoil #1
                deliver c1 -> n1 count #1
                deliver c2 -> n1 spoil #1
                """));
    }

    /** The message that {@code ask} sends would be ahead of {@code check} without the arrivals. */
    @Test
    void aNeededArrivalStays() {
        String events = """
                boot n1
                command c1 -> n1 ask
                arrive c1 -> n1 ask #1
                command c1 -> n1 check
                arrive c1 -> n1 check #1
                deliver c1 -> n1 ask #1
                deliver c1 -> n1 check #1
                """;
        assertEquals(events, minimized(Timing.ASYNCHRONOUS, events));
    }

    @Test
    void aMessageInAMailboxReplacesAnotherOfItsKind() {
        assertEquals("""
                boot n1
                command c1 -> n1 tell
                deliver c1 -> n1 tell #1
                deliver n1 -> n1 Told{0} #1
                """, minimized(Timing.ASYNCHRONOUS, """
                boot n1
                command c1 -> n1 count
                deliver c1 -> n1 count #1
                command c1 -> n1 tell
                deliver c1 -> n1 tell #1
                deliver n1 -> n1 Told{1} #1
                """));
    }
}

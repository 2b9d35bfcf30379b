package dev.heddle.minimizer.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.run.ExecutionRecorder;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.engine.Relay;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OddsTest {
    private static final int RERUNS = 20;

    /** n2 reaches the limit if the sum of n1 arrives before n2 crashes. */
    private static Odds odds(String crashTime, long seed) {
        Relay relay = Relay.of(2, 20);
        Schedule schedule = new Schedule(Header.of("relay", 2, seed).withTiming(Timing.SIMULATED), Stream.of(
                "at 0s command c1 -> n2 later 15", "at 1s command c1 -> n1 add 6", "at " + crashTime + " crash n2",
                "at 9s end").map(Faults.VOCABULARY::parse).toList());
        try (Replayer replayer = new Replayer(relay, relay.invariants(), schedule.header())) {
            ExecutionRecorder recorder = new ExecutionRecorder();
            return replayer.lenient(schedule, recorder).outcome() instanceof Outcome.Violated end
                    ? Odds.of(replayer, schedule, end.violation(),
                            List.of(1, recorder.record().steps().size() - 1), RERUNS)
                    : null;
        }
    }

    @Test
    void aRaceBecomesCertainOnlyLate() {
        Odds odds = LongStream.range(1, 50).mapToObj(seed -> odds("1.001s", seed)).filter(Objects::nonNull).findFirst()
                .orElseThrow();
        assertTrue(odds.moments().get(0).failures() < RERUNS, odds.toString());
        assertEquals(RERUNS, odds.moments().get(1).failures(), odds.toString());
        assertTrue(odds.windows().get(1).contains("'crash n2': 0s: 0, "), odds.toString());
    }

    @Test
    void aWideWindowIsCertainFromTheStart() {
        assertEquals("With other latencies after step 1, all 20 reruns fail.", odds("2s", 1).lines().get(0));
    }
}

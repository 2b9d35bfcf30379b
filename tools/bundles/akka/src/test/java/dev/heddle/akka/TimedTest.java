package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Timer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The engine controls timers and gives them readable names. */
class TimedTest {
    private static Rig run(String caseName, Script script) {
        return Rig.of("Timed", caseName).run(script);
    }

    private static List<String> armed(Rig rig) {
        World world = rig.coordinator().world();
        return IntStream.range(0, world.timerCount()).mapToObj(i -> world.timer(i).text()).sorted().toList();
    }

    @Test
    void timersByKey() {
        try (Rig rig = run("timers", Script.start().command("go"))) {
            assertEquals(List.of("2", "one", "three"), armed(rig));
        }
    }

    @Test
    void firingTakesOneStepAndRearmsPeriodicTimers() {
        try (Rig rig = run("timers", Script.start().command("go").fire().fire().fire().fire())) {
            assertEquals(List.of("c1 -> n1: go", "fire n1 one", "fire n1 three", "fire n1 2", "fire n1 three"),
                    rig.events());
            assertEquals(List.of("three"), armed(rig));
            assertEquals(2 + 1 + 4, rig.coordinator().world().deliveries());
        }
    }

    @Test
    void stateMachines() {
        try (Rig rig = run("fsm", Script.start().command("go"))) {
            assertEquals(List.of("StateTimeout", "bulb"), armed(rig));
        }
    }

    @Test
    void receiveTimeout() {
        try (Rig rig = run("receiveTimeout", Script.start().command("go").fire())) {
            assertEquals(List.of("c1 -> n1: go", "fire n1 ReceiveTimeout"), rig.events());
            assertEquals(List.of("timed out"), rig.responses());
            assertEquals(List.of(), armed(rig));
        }
    }

    @Test
    void schedulerSendsAndRuns() {
        try (Rig rig = run("scheduler", Script.start().command("go"))) {
            assertEquals(List.of("Timed.lambda", "again", "message"), armed(rig));
        }
    }

    @Test
    void localMessageFromARunnableArrivesInTheSameStep() {
        try (Rig rig = run("scheduler", Script.start().command("go").fire().fire().command("cancel").fire())) {
            assertEquals(List.of("c1 -> n1: go", "fire n1 message", "fire n1 again", "c1 -> n1: cancel",
                    "fire n1 Timed.lambda"), rig.events());
            assertEquals(List.of("message", "again", "from a runnable"), rig.responses());
            assertEquals(List.of(), armed(rig));
        }
    }

    @Test
    void expiredReceiveTimeoutArrivesDespiteCancellation() {
        Script late = Script.start().command("go").hold().command("off")
                .follow("expire n1 ReceiveTimeout #1").follow("deliver c1 -> n1 off #1")
                .follow("fire n1 ReceiveTimeout #1");
        try (Rig rig = run("receiveTimeout", late)) {
            assertEquals(List.of("timed out"), rig.responses());
        }
    }

    @Test
    void expiredPeriodicTimerArrivesOnceAfterCancellation() {
        Script late = Script.start().command("go").hold().command("cancel")
                .follow("expire n1 again #1").follow("deliver c1 -> n1 cancel #1").follow("fire n1 again #1");
        try (Rig rig = run("scheduler", late)) {
            assertEquals(List.of("again"), rig.responses());
            assertEquals(List.of("Timed.lambda", "message"), armed(rig));
        }
    }

    @Test
    void cancellingAKeyedTimerDiscardsItsQueuedMessage() {
        Script late = Script.start().command("go").hold().command("cancel")
                .follow("expire n1 one #1").follow("deliver c1 -> n1 cancel #1").follow("fire n1 one #1");
        try (Rig rig = run("timers", late)) {
            assertEquals(List.of("armed"), rig.responses());
        }
        try (Rig rig = Rig.of("TypedCases", "timers").run(late)) {
            assertEquals(List.of(), rig.failures());
        }
    }

    @Test
    void fuzzingDelaysOnlyTimerMessagesThatSurviveCancellation() {
        assertEquals(List.of("ReceiveTimeout"), mayExpire("receiveTimeout"));
        assertEquals(List.of("Timed.lambda", "again", "message"), mayExpire("scheduler"));
        assertEquals(List.of(), mayExpire("timers"));
        assertEquals(List.of(), mayExpire("fsm"));
    }

    private static List<String> mayExpire(String caseName) {
        try (Rig rig = run(caseName, Script.start().command("go").hold().command("more"))) {
            World world = rig.coordinator().world();
            return world.armed().stream().filter(t -> world.mayExpire(t)).map(Timer::text).sorted().toList();
        }
    }

    @Test
    void timersAdvanceSimulatedTime() {
        try (Rig rig = run("clock", Script.start().command("go").fire())) {
            // The second reading of the clock takes one nanosecond.
            assertEquals(List.of("5000000001"), rig.responses());
        }
    }

    @Test
    void crashCancelsTimers() {
        try (Rig rig = run("many", Script.start().fire().crash("n1"))) {
            assertEquals(List.of(), armed(rig));
        }
    }
}

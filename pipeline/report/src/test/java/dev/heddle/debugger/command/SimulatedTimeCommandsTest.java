package dev.heddle.debugger.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.debugger.Counters;
import dev.heddle.debugger.TestDebugger;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Timing;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatedTimeCommandsTest {
    private final TestDebugger debugger = debugger("at 0.12s crash n2\nat 0.21s recover n2\nat 0.5s end");

    private static TestDebugger debugger(String schedule) {
        return new TestDebugger(Counters.upTo(100), schedule, Header.of("counters", 3, 7).withTiming(Timing.SIMULATED));
    }

    @Test
    void stepsHaveTheirTimes() {
        assertTrue(debugger.say("goto 3", "step").endsWith("   4  at 0.05s fire n1 tick #1\n"
                + "      send n1 -> n2 Count{1} #1\n      arm n1 tick #2"));
        assertTrue(debugger.say("pending").contains("n1 -> n2\n   1  Count{1} #1  due at 0.05"),
                debugger.say("pending"));
    }

    @Test
    void aTimeCanBeReached() {
        assertTrue(debugger.say("until 0.12s").contains("at 0.12s crash n2"));
        assertTrue(debugger.say("back 0.1s").contains("at 0.1s fire"), debugger.say("where"));
        assertTrue(debugger.refused("until 9s").contains("no later step matches '9s'"));
        assertTrue(debugger.refused("until 1..2s").contains("matches '1..2s'"));
    }

    @Test
    void interventionsCanBeAddedAndRemoved() {
        debugger.say("until 0.1s");
        String said = debugger.say("delay n1 -> n2 0.3s");
        assertTrue(said.contains("at 0.1s delay n1 -> n2 0.3s"), said);
        assertTrue(said.contains("the rest of the schedule: 2 of 3 events still happen"), said);
        assertEquals("skipped: at 0.12s crash n2", debugger.say("skip").lines().findFirst().orElseThrow());
        assertTrue(debugger.say("list all").contains("-  at 0.21s recover n2"), debugger.say("list all"));
    }

    @Test
    void holdsAndPreemptionsCanBeAdded() {
        debugger.say("goto 4");
        assertTrue(debugger.say("hold n2 for 10ms", "until arrive").contains("arrive n1 -> n2 Count{1} #1"));
        assertTrue(debugger.say("until deliver n1 -> n2 Count{1} #1").contains("at 0.06s deliver"));
        assertTrue(debugger.say("preempt n2 at Counter.java:7").contains("at 0.06s preempt n2 at Counter.java:7"));
    }

    @Test
    void messagesCannotBeDeliveredEarly() {
        debugger.say("until 0.1s");
        assertTrue(debugger.refused("1").contains("run at their due times; to reorder them, use"));
        assertTrue(debugger.refused("at 0.01s crash n1").contains("the time is already 0.1s"));
    }

    @Test
    void theFuzzerGoesOn(@TempDir Path directory) throws Exception {
        TestDebugger empty = debugger("");
        assertEquals(3, empty.session().timeline().size());
        empty.say("goto 3");
        assertTrue(empty.say("go 20 1").startsWith("20 steps chosen with seed 1"));
        assertEquals(23, empty.session().position());
        assertTrue(empty.say("at 60s end").startsWith("after step 23 of "));
        Path file = directory.resolve("x.schedule");
        assertTrue(empty.say("save " + file).contains("replayed strictly: no violation"));
        assertTrue(Files.readString(file).startsWith("heddle-schedule 2\n"));
    }

    @Test
    void laterEventsCanBeRemovedBetweenTwoInterventions() {
        debugger.say("until 0.1s");
        assertEquals("3 events removed", debugger.say("forget"));
    }

    @Test
    void anEventWithALaterTimeKeepsTheEventsBeforeIt() {
        debugger.say("until 0.1s", "at 0.3s crash n1", "goto 0");
        assertTrue(debugger.say("until at 0.21s recover n2").contains("at 0.21s recover n2"));
        assertTrue(debugger.say("until crash n1").contains("at 0.3s crash n1"));
    }

    @Test
    void stepsAfterTheEndPostponeIt() {
        assertTrue(debugger.say("until crash n2", "forget", "at 0.3s recover n2", "pending").contains("due at"));
        assertTrue(debugger.say("forget", "go 20 1", "pending").contains("due at"));
    }

    @Test
    void noEventCanFollowARecoveryPhase() {
        assertTrue(debugger("at 0.1s recovery-phase 1s").refused("at 0.3s crash n1")
                .contains("no events can be inserted"));
    }
}

package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sleeping takes simulated time and blocks only the sleeping actor. */
@Timeout(60)
class SleepingTest {
    private static Rig run(String caseName, Script script) {
        Rig rig = Rig.of("Sleeping", caseName).run(script);
        assertNull(rig.uncontrolled());
        assertEquals(1, Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(Thread.currentThread().getName())).count(), "threads");
        return rig;
    }

    @Test
    void sleepsAsLatencyInSimulatedTime() throws Exception {
        assertEquals(new Verdict(0, ""), Verdict.of("apps.Gossip", Map.of()));
    }

    @Test
    void sleepBlocksOnlyTheSleepingActor() {
        Script script = Script.start().command("nap").command("n1", "next").command("n2", "meanwhile").fire();
        try (Rig rig = run("handler", script)) {
            assertEquals(List.of("c1 -> n1: nap", "c1 -> n2: meanwhile", "fire n1 wake-up", "c1 -> n1: next"),
                    rig.events());
            assertEquals(List.of("meanwhile", "slept 100", "next"), rig.responses());
        }
    }

    @Test
    void severalSleepAtOnceAndWakeUpInAnyOrder() {
        Script script = Script.start().command("nap").command("n2", "nap")
                .follow("fire n1 wake-up #1").follow("fire n2 wake-up #1");
        try (Rig rig = run("handler", script)) {
            assertEquals(List.of("slept 100", "slept 100"), rig.responses());
        }
        Script other = Script.start().command("nap").command("n2", "nap")
                .follow("fire n2 wake-up #1").follow("fire n1 wake-up #1").command("nap").fire();
        try (Rig rig = run("handler", other)) {
            assertEquals(List.of("slept 100", "slept 100", "slept 100"), rig.responses());
        }
    }

    @Test
    void eachWayToSleep() {
        try (Rig rig = run("everyWay", Script.start().command("nap").fire().fire().fire().fire())) {
            assertEquals(List.of("slept 400"), rig.responses());
        }
    }

    @Test
    void crashAbortsASleepingHandler() {
        Script script = Script.start().command("nap").crash("n1").recover("n1").command("read");
        try (Rig rig = run("stubborn", script)) {
            assertEquals(List.of("0"), rig.responses());
        }
    }

    @Test
    void theEndOfAnExecutionEndsASleep() {
        try (Rig rig = run("stubborn", Script.start().command("nap").command("n2", "nap"))) {
            assertEquals(List.of(), rig.responses());
            assertEquals(List.of("in spite of all"), rig.run(Script.start().command("nap").fire()).responses());
        }
    }

    @Test
    void aStartThatSleepsDelaysTheMessagesOfTheNode() {
        try (Rig rig = run("start", Script.start().command("hello").fire())) {
            assertEquals(List.of("fire n1 wake-up", "c1 -> n1: hello"), rig.events());
            assertEquals(List.of("ready"), rig.responses());
        }
    }

    @Test
    void sleepingFutureBlocksNoActor() {
        try (Rig rig = run("future", Script.start().command("go").command("hello").fire())) {
            assertEquals(List.of("hello", "from a future"), rig.responses());
        }
    }

    @Test
    void messagesWithinTheNodeAreEventsWhileATimerSleeps() {
        try (Rig rig = run("timer", Script.start().command("nap").fire().command("go").fire())) {
            assertEquals(List.of("c1 -> n1: nap", "fire n1 Sleeping.lambda", "c1 -> n1: go", "n1 -> n1: own",
                    "fire n1 wake-up"), rig.events());
        }
    }

    @Test
    void sleepingWithALockDoesNotDeadlock() {
        for (String caseName : List.of("monitor", "lock")) {
            Script script = Script.start().command("nap").command("n2", "nap").fire().fire().fire().fire();
            try (Rig rig = run(caseName, script)) {
                assertEquals(List.of("done", "done"), rig.responses(), caseName);
            }
        }
    }

    @Test
    void codeOfTheScenarioItselfDoesNotWait() {
        try (Rig rig = run("hook", Script.start().command("go"))) {
            assertEquals(List.of("c1 -> n1: go", "n1 -> n2: slept and wrote hello"), rig.events());
        }
    }

    @Test
    void aTimerThatIsDueMeanwhileIsHandledAfterwards() {
        try (Rig rig = run("timeout", Script.start().command("nap").fire().fire())) {
            assertEquals(List.of("awake", "late"), rig.responses());
        }
    }
}

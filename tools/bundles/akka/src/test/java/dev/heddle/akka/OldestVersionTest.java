package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.loading.TargetClassPath;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the same compiled scenarios on Akka 2.6.0 and Scala 2.12. */
@Tag("long")
class OldestVersionTest {
    private static TargetClassPath opened;

    @BeforeAll
    static void open() throws IOException {
        opened = Rig.oldestAkka();
    }

    @AfterAll
    static void close() {
        opened.close();
    }

    private static void assertSameEventsAsNewest(String scenario, String caseName, Script script, Script same) {
        try (Rig oldest = Rig.of(opened, scenario, caseName).run(script);
                Rig newest = Rig.of(scenario, caseName).run(same)) {
            assertTrue(newest.events().size() > 0);
            assertEquals(newest.events(), oldest.events(), scenario + " " + caseName);
            assertEquals(newest.responses(), oldest.responses());
            assertEquals(newest.failures(), oldest.failures());
            assertEquals(newest.uncontrolled(), oldest.uncontrolled());
        }
    }

    @Test
    void messages() {
        for (String name : List.of("tell", "self", "forward", "ask", "stash", "selection", "router", "events",
                "deadLetters", "topLevel")) {
            assertSameEventsAsNewest("Messages", name, Script.start().command("go").command("open"),
                    Script.start().command("go").command("open"));
        }
    }

    @Test
    void deathsAndFailures() {
        assertSameEventsAsNewest("Watching", "peer",
                Script.start().crash("n2").recover("n2").command("go").crash("n2"),
                Script.start().crash("n2").recover("n2").command("go").crash("n2"));
        for (String name : List.of("restart", "kill", "task")) {
            assertSameEventsAsNewest("Supervising", name, Script.start().command("go"), Script.start().command("go"));
        }
    }

    /** Omits the receive timeout, which Akka 2.6.0 keeps running if it is cancelled in its own handler. */
    @Test
    void timersAndTasks() {
        for (String name : List.of("timers", "fsm", "scheduler", "clock")) {
            assertSameEventsAsNewest("Timed", name, Script.start().command("go").fire().fire(),
                    Script.start().command("go").fire().fire());
        }
        for (String name : List.of("scala", "onCommonPool", "askThenApply", "await")) {
            assertSameEventsAsNewest("Tasks", name, Script.start().command("go"), Script.start().command("go"));
        }
    }
}

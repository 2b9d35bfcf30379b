package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks become events, regardless of their executor. */
@Tag("each-library")
class TasksTest {
    private static Rig run(String caseName, Script script) {
        return Rig.of("Tasks", caseName).run(script);
    }

    private static void answers(Rig rig, String answer) {
        assertEquals(List.of(answer), rig.responses());
        assertTrue(rig.events().stream().anyMatch(e -> e.startsWith("run n1")), rig.events().toString());
        assertEquals(null, rig.uncontrolled());
    }

    @Test
    void scalaFutures() {
        try (Rig rig = run("scala", Script.start().command("go"))) {
            answers(rig, "computed");
        }
    }

    @Test
    void scalaFuturesOnTheGlobalContext() {
        try (Rig rig = run("onGlobalContext", Script.start().command("go"))) {
            answers(rig, "global");
        }
    }

    @Test
    void completableFuturesOnTheDispatcher() {
        try (Rig rig = run("onDispatcher", Script.start().command("go"))) {
            answers(rig, "supplied");
        }
    }

    @Test
    void completableFuturesWithoutExecutor() {
        try (Rig rig = run("onCommonPool", Script.start().command("go"))) {
            answers(rig, "abc");
        }
    }

    @Test
    void askCallbacksRunAsTasks() {
        try (Rig rig = run("askThenApply", Script.start().command("go"))) {
            answers(rig, "answer!");
        }
    }

    @Test
    void tasksOfACrashedNodeAreGone() {
        try (Rig rig = run("onDispatcher", Script.start().hold().command("go").crash("n1").settle())) {
            assertEquals(List.of(), rig.responses());
            assertEquals(0, rig.coordinator().world().ready().size());
        }
    }

    @Test
    void awaitingLetsOthersRun() {
        try (Rig rig = run("await", Script.start().command("go"))) {
            assertEquals(List.of("c1 -> n1: go", "n1 -> n2: question"), rig.events());
            assertEquals(null, rig.uncontrolled());
        }
    }

    @Test
    void delayedFutureIsATimer() {
        try (Rig rig = run("after", Script.start().command("go").fire())) {
            assertEquals(List.of("after"), rig.responses());
        }
    }
}

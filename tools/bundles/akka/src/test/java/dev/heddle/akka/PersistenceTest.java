package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.loading.TargetClassPath;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Persistent actors use a simulated database, regardless of the configured plugin. */
class PersistenceTest {
    private static TargetClassPath classPath;

    @BeforeAll
    static void open() {
        classPath = TargetClassPath.open(Rig.classPath("(akka-|scala-|config-|reactive-streams|ssl-config).*"),
                PersistenceTest.class.getClassLoader());
    }

    @AfterAll
    static void close() {
        classPath.close();
    }

    private static Rig rig(String caseName) {
        return Rig.of(classPath, "Persisting", caseName);
    }

    @ParameterizedTest
    @ValueSource(strings = {"account", "memory", "files"})
    void actorRecoversItsEventsAndNextExecutionStartsEmpty(String caseName) {
        try (Rig rig = rig(caseName)) {
            List<String> first = rig.run(restart()).events();
            assertEquals(List.of("total 1", "total 2"), rig.responses());
            assertEquals(first, rig.run(restart()).events());
            assertEquals(List.of(), rig.failures());
        }
    }

    private static Script restart() {
        return Script.start().command("go").crash("n1").recover("n1").command("go");
    }

    @Test
    void crashLosesAnEventOnItsWayAndKeepsAStoredOne() {
        Script lost = Script.start().hold().command("go").follow("deliver c1 -> n1 go #1")
                .crash("n1").settle().recover("n1").command("read");
        Script kept = Script.start().hold().command("go").follow("deliver c1 -> n1 go #1")
                .follow("run n1/journal persist 1#1").crash("n1").settle().recover("n1").command("read");
        try (Rig rig = rig("account")) {
            assertEquals(List.of("total 0"), rig.run(lost).responses());
            assertEquals(List.of("total 1"), rig.run(kept).responses());
        }
    }

    @Test
    void restartedActorRecoversTheEventThatItWasPersisting() {
        Script script = Script.start().command("persist and fail").command("read");
        try (Rig rig = rig("account").run(script)) {
            assertEquals(List.of("total 1"), rig.responses());
            assertEquals(List.of("n1: java.lang.IllegalStateException: told to"), rig.failures());
        }
    }

    @Test
    void actorMayStartWithoutItsEvents() {
        try (Rig rig = rig("forgetful").run(restart())) {
            assertEquals(List.of("total 1", "total 1"), rig.responses());
            assertEquals(List.of(), rig.failures());
        }
    }

    @Test
    void nodesShareADatabaseAndHaveFilesOfTheirOwn() {
        Script script = Script.start().command("n1", "go").crash("n2").recover("n2").command("n2", "read");
        try (Rig database = rig("account").run(script)) {
            assertEquals(List.of("total 1", "total 1"), database.responses());
        }
        Script same = Script.start().command("n1", "go").crash("n2").recover("n2").command("n2", "read");
        try (Rig files = rig("files").run(same)) {
            assertEquals(List.of("total 1", "total 0"), files.responses());
        }
    }

    @Test
    void actorRecoversFromASnapshotAfterItsEventsAreDeleted() {
        Script script = Script.start().command("go").command("go").command("snapshot").crash("n1").recover("n1")
                .command("go");
        try (Rig rig = rig("account").run(script)) {
            assertEquals(List.of("total 1", "total 2", "total 3"), rig.responses());
        }
    }

    @Test
    void failedWriteStopsTheActor() {
        Script script = Script.start().hold().command("go").follow("deliver c1 -> n1 go #1")
                .follow("throw n1 during run n1/journal persist 1#1").settle();
        try (Rig rig = rig("account").run(script)) {
            assertTrue(rig.events().contains("n1/journal -> n1: 1"), rig.events().toString());
            assertEquals(List.of(), rig.failures());
            assertTrue(rig.coordinator().world().node("n1").up());
        }
    }

    @Test
    void eventWithoutASerializerIsAFailure() {
        try (Rig rig = rig("unserializable").run(Script.start().command("go"))) {
            assertTrue(rig.failures().get(0).startsWith("n1: java.io.NotSerializableException: No configured"),
                    rig.failures().toString());
        }
    }

    @Test
    void missingConfigurationIsAFailure() {
        try (Rig rig = rig("noJournal").run(Script.start())) {
            assertTrue(rig.failures().get(0).startsWith("n1: java.lang.IllegalArgumentException: Default journal"),
                    rig.failures().toString());
        }
    }

    @Test
    void durableStateIsRecovered() {
        Script script = Script.start().command("go").command("go").crash("n1").recover("n1").command("go");
        try (Rig rig = rig("state").run(script)) {
            assertEquals(List.of(), rig.failures());
            assertEquals(3, rig.coordinator().world().cluster().revision(0));
        }
    }
}

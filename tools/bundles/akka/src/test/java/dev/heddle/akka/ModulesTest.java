package dev.heddle.akka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.loading.TargetClassPath;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications start with Akka's modules on their classpath and no configuration, and no failure is silent. */
@Tag("long")
class ModulesTest {
    private static final String STREAM = "akka-(actor|stream|protobuf)|scala-|config-|reactive-streams|ssl-config";
    private static final String ALL = "akka-|scala-|config-|reactive-streams|ssl-config|agrona|asn-one|lmdbjava";
    private static TargetClassPath all;

    @BeforeAll
    static void open() {
        all = withJars(ALL);
    }

    @AfterAll
    static void close() {
        all.close();
    }

    private static TargetClassPath withJars(String jars) {
        return TargetClassPath.open(Rig.classPath("(" + jars + ").*"), ModulesTest.class.getClassLoader());
    }

    private static List<String> answers(TargetClassPath opened, String caseName, Script script) {
        try (Rig rig = Rig.of(opened, "Modules", caseName).run(script)) {
            assertEquals(null, rig.uncontrolled());
            assertEquals(List.of(), rig.failures());
            return rig.responses();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {STREAM + "|akka-http|akka-parsing", STREAM + "|akka-persistence|akka-remote|akka-pki"})
    void emptyScenarioStartsBesideAModule(String jars) {
        try (TargetClassPath opened = withJars(jars)) {
            assertEquals(List.of("done"), answers(opened, "none", Script.start().command("go")));
        }
    }

    @Test
    void emptyScenarioStartsBesideAllModules() {
        assertEquals(List.of("done"), answers(all, "none", Script.start().command("go")));
    }

    @Test
    void actorRunsAStream() {
        assertEquals(List.of("[1, 2, 3]"), answers(all, "stream", Script.start().command("go")));
    }

    @Test
    void streamOfAnActorTakesSimulatedTimeAndRepeats() {
        assertEquals(List.of(), answers(all, "ownStream", Script.start().command("go")));
        try (Rig rig = Rig.of(all, "Modules", "ownStream")) {
            List<String> first = rig.run(Script.start().command("go").fire().fire().fire().fire()).events();
            assertEquals(List.of("[1, 2, 3]"), rig.responses());
            assertEquals(first, rig.run(Script.start().command("go").fire().fire().fire().fire()).events());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cluster,  'n1 used Akka Cluster, but the scenario is not a cluster'",
        "sharding, 'n1 used Akka Cluster, but the scenario is not a cluster'",
        "sockets,  'n1 used TCP, UDP or DNS, but the nodes of this scenario share one actor system'"
    })
    void extensionsThatReachOutsideAreRefusedEachTime(String caseName, String refusal) {
        try (Rig rig = Rig.of(all, "Modules", caseName)) {
            for (int i = 0; i < 2; i++) {
                String what = rig.run(Script.start().command("go")).uncontrolled();
                assertEquals(refusal, what.replaceFirst(" \\(at .*", ""));
            }
        }
    }

    @Test
    void applicationMayGoOnWithoutAClusterEachTime() {
        try (Rig rig = Rig.of(all, "Modules", "withoutCluster")) {
            for (int i = 0; i < 2; i++) {
                assertEquals(List.of("alone"), rig.run(Script.start().command("go")).responses());
                assertEquals(List.of(), rig.failures());
            }
        }
    }

    @Test
    void systemActorThatCannotStartIsReportedWithItsCause() {
        try (Rig rig = Rig.of(all, "Modules", "withoutDirectory")) {
            HookError error = assertThrows(HookError.class, () -> rig.run(Script.start().command("go")));
            assertTrue(error.getMessage().startsWith("the system actor system/test threw "
                    + "java.lang.IllegalStateException: no directory (at "), error.getMessage());
        }
    }

    @Test
    void systemActorThatFailsLaterIsReportedWithItsCause() {
        try (Rig rig = Rig.of(all, "Modules", "overwhelmed").run(Script.start().command("go"))) {
            assertEquals(List.of("system/test: java.lang.IllegalStateException: too much"), rig.failures());
        }
    }
}

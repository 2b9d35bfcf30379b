package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Regression schedules whose tests have been renamed. */
class OrphansTest {
    private static final String PACKAGE = "dev.heddle.awkward.";

    @TempDir
    private Path module;

    private Path regressions() {
        return module.resolve("src/test/heddle");
    }

    private void keep(String file, String name) throws IOException {
        TestSelection test = TestSelection.parse(PACKAGE + name);
        Files.writeString(Files.createDirectories(regressions()).resolve(file),
                ScheduleFormat.write(Interleaving.fixed(test).schedule(test.tests().get(0))));
    }

    private Map<String, String> settings(String waiver) {
        return Map.of("heddle.regressions", regressions().toString(), "heddle.waives", waiver, "heddle.jobs", "1",
                "heddle.executions", "1");
    }

    private List<String> missing(List<String> tests, String waiver) throws ClassNotFoundException {
        return EmbeddedSuite.simulate(Class.forName(PACKAGE + "Mixed"), tests, 1, settings(waiver)::get).stream()
                .filter(verdict -> verdict.status() == Status.INCONCLUSIVE).map(TestVerdict::name)
                .map(name -> name.substring(PACKAGE.length())).toList();
    }

    @Test
    void aMissingTestIsInconclusiveUnlessItIsWaivedButAnUnselectedOneIsNot() throws Exception {
        keep("a.schedule", "Mixed#renamed");
        keep("b.schedule", "Renamed#joins");
        keep("c.schedule", "Mixed#joins");
        keep("d.schedule", "HangsFirst#passes");
        keep("e.schedule", "OnAnotherClassPath#joins");
        Path otherSources = Files.createDirectories(module.resolve("src/it/java/dev/heddle/awkward"));
        Files.writeString(otherSources.resolve("OnAnotherClassPath.java"),
                "package dev.heddle.awkward;\nclass OnAnotherClassPath {}");

        assertEquals(List.of("Mixed#renamed", "Renamed#joins"), missing(List.of(), "replayed:c.schedule"));
        assertEquals(List.of("Mixed#renamed"), missing(List.of("adds"), "replayed:b.schedule"));
    }

    @Test
    void aDirectoryOutsideTheModuleIsSharedWithTheOtherModules() {
        ScenarioName elsewhere = new ScenarioName("dev.heddle.system.suite.TestSelectionTest", "");

        assertTrue(elsewhere.hasFileIn(Orphans.sourcesThatShare(Path.of("../schedules/a.schedule"))));
        assertFalse(elsewhere.hasFileIn(Orphans.sourcesThatShare(Path.of("src/test/heddle/a.schedule"))));
    }

    @Test
    void aMissingMethodFailsTheBuildThatRunsItsClass() throws Exception {
        keep("a.schedule", "threads.GetsFixed#renamed");
        Class<?> type = Class.forName(PACKAGE + "threads.GetsFixed");

        String message = EmbeddedSuite.start(Map.of(type, List.of("renamed")), List.of(), settings("ready")::get)
                .failureOfRun().orElseThrow().getMessage();

        assertTrue(message.endsWith("GetsFixed#renamed does not exist, so " + regressions().resolve("a.schedule")
                + " is never replayed; correct the target in that file, delete the file, or waive replayed:a.schedule"),
                message);
    }
}

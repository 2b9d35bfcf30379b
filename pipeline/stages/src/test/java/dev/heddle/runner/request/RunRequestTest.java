package dev.heddle.runner.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RunRequestTest {
    static List<RunTask> tasks() {
        RunTask.Selection listed = new RunTask.ByBuild(List.of("A#b"), RunTask.Unrunnable.withoutClass(List.of("c")));
        return List.of(new RunTask.Fuzz("Shop#sale", RunTask.Regressions.REPLAY),
                new RunTask.Schedules(List.of(Path.of("a b.schedule"))),
                new RunTask.Reproduction(Path.of("a b.schedule"), RunTask.Strictness.LENIENT, 2, false, true),
                new RunTask.Tests(listed, TestFilter.NONE, Path.of("reports")));
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void survivesItsFile(RunTask task) {
        SettingValues settings = SettingValues.NONE.withText(Settings.FAULTS, "HEDDLE_FAULTS", "crash,drop");
        RunRequest request = new RunRequest(task, List.of(Path.of("/lib/a.jar")), settings, Path.of("runs"));

        assertEquals(request, RunRequest.parse(request.json()));
    }
}

package dev.heddle.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduleCasesTest {
    private static final Path PROJECT = Path.of("project").toAbsolutePath();
    private static final Path REGRESSIONS = PROJECT.resolve("src/test/heddle");

    private static Path directory(String... schedules) {
        return ScheduleCases.directoryOfAll(REGRESSIONS, Stream.of(schedules).map(PROJECT::resolve).toList());
    }

    @Test
    void corpusScheduleIsNamedByItsRelativePath() {
        assertEquals(REGRESSIONS, directory("src/test/heddle/x/a.schedule"));
        assertEquals(REGRESSIONS, directory("src/test/heddle/x/a.schedule", "src/test/heddle/x/../y/a.schedule"));
    }

    @Test
    void otherSchedulesAreNamedRelativeToTheirCommonDirectory() {
        assertEquals(PROJECT.resolve("runs/z"), directory("runs/z/a.schedule"));
        assertEquals(PROJECT.resolve("runs"), directory("runs/z/a.schedule", "runs/y/../x/a.schedule"));
        assertEquals(PROJECT, directory("runs/z/a.schedule", "src/test/heddle/a.schedule"));
        assertEquals(PROJECT.getParent(), directory("runs/z/a.schedule", "../runs/z/a.schedule"));
        assertEquals(PROJECT.getRoot(), ScheduleCases.directoryOfAll(REGRESSIONS,
                List.of(PROJECT.resolve("a.schedule"), PROJECT.getRoot().resolve("no such directory/a.schedule"))));
    }

    @Test
    void aScenarioThatHangsWhileItIsLoadedIsUnsupported(@TempDir Path out) throws IOException {
        Schedule schedule = new Schedule(Header.of("toy", 1, 1), List.of(new Crash("n1")));
        Path file = Files.writeString(out.resolve("kept.schedule"), ScheduleFormat.write(schedule));
        RequestRunner runner = new RequestRunner(new HangingHost(), new RunObserver() {});

        for (RunTask task : List.of(
                new RunTask.Schedules(List.of(file)),
                new RunTask.Reproduction(file, RunTask.Strictness.NEARBY, 1, false, false))) {
            RunResult result = runner.run(new RunRequest(task, List.of(), SettingValues.NONE, out));
            assertEquals(new Verdict(Status.UNSUPPORTED, "unsupported: the scenario hangs"), result.verdict());
        }
    }

    private static final class HangingHost implements RunHost {
        @Override
        public TestsRunner existingTests() {
            throw new AssertionError("no test was requested");
        }

        @Override
        public RunContext context() {
            throw new AssertionError("no target was opened");
        }

        @Override
        public <T> T withTarget(String name, Header header, Function<ResolvedTarget, T> work) {
            throw new UncontrolledException(new UncontrolledBehavior("the scenario hangs", "fix it", new Throwable()));
        }
    }
}

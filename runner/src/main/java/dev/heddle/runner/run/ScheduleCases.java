package dev.heddle.runner.run;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The test cases for saved schedules. A mistake in one schedule does not stop the others. */
record ScheduleCases(RunRequest request, RunHost host, RunObserver observer) {

    /** Replays schedules on the targets that they name, with the invariants that the settings select. */
    List<TestCase> replay(List<Path> files) {
        SearchSettings settings = new SearchSettings(request.settings());
        Path directory = directoryOfAll(regressions(), files);
        List<TestCase> cases = new ArrayList<>();
        for (Path file : files) {
            cases.add(testCase(file.toString(), file, () -> {
                ScheduleFile saved = ScheduleFile.read(file.toString());
                Header header = settings.withChecks(saved.schedule().header());
                return judge(saved.withHeader(header), header.target(), directory.relativize(normal(file)).toString());
            }));
        }
        return cases;
    }

    /** Replays a scenario's regression schedules, each with the settings that it has recorded. */
    List<TestCase> replayRegressions(ScenarioName scenario, RunTask.Regressions treatment) {
        List<TestCase> cases = new ArrayList<>();
        if (treatment != RunTask.Regressions.SKIP) {
            RegressionSchedules kept = new RegressionSchedules(regressions(), scenario::isNamedBy);
            kept.schedules().forEach(file -> cases.add(replayOn(scenario, file, kept.name(file))));
        }
        return cases;
    }

    /** Replays the schedule that stands in for a scenario's search. */
    TestCase replayOnly(ScenarioName scenario, Path file) {
        return replayOn(scenario, file, String.valueOf(file.getFileName()));
    }

    private TestCase replayOn(ScenarioName scenario, Path file, String name) {
        return testCase(name, file, () -> {
            ScheduleFile saved = ScheduleFile.read(file.toString());
            String target = saved.schedule().header().target();
            if (!scenario.isNamedBy(target)) {
                throw new UsageException(file + " belongs to " + target + ", but this test checks " + scenario.id()
                        + "; specify a schedule for this scenario, or correct the schedule's target");
            }
            return judge(saved, scenario.id(), name);
        });
    }

    /** Returns a case for each regression schedule whose scenario does not exist, for example after a rename. */
    List<TestCase> reportOrphans(RunTask.Regressions treatment) {
        if (treatment == RunTask.Regressions.SKIP || request.classPath().isEmpty()) {
            return List.of();
        }
        try (PlainClassLoader loader = new PlainClassLoader(request.classPath())) {
            RegressionSchedules orphans =
                    new RegressionSchedules(regressions(), target -> ScenarioName.isOrphan(target, loader));
            List<TestCase> cases = new ArrayList<>();
            for (Path file : orphans.schedules()) {
                RegressionSchedules.targetOf(file).ifPresent(
                        target -> cases.add(testCase(orphans.name(file), file, () -> orphan(file, target, treatment))));
            }
            return cases;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CaseResult orphan(Path file, String target, RunTask.Regressions treatment) {
        if (treatment == RunTask.Regressions.REPLAY) {
            return CaseResult.skipped("not replayed, because the scenario " + target + " is not on the classpath;"
                    + " if you have renamed it, correct the target in " + file, List.of());
        }
        return CaseResult.invalid(new Problem.Mistake(file + " is never replayed, because the scenario " + target
                + " does not exist; correct its target, or delete it;"
                + " if it belongs to another module, give each module its own regression directory"));
    }

    /** @param name the schedule's relative path, after which its report page is named */
    private CaseResult judge(ScheduleFile saved, String target, String name) {
        Path page = request.out().resolve(name + ".html");
        RunFiles.deleteEarlier(page.getParent(), page.getFileName().toString()::equals);
        return host.withTarget(target, saved.schedule().header(), opened -> {
            host.context().listener().begins("replaying " + name);
            Waivers waivers = request.settings().waivers(opened.target().declarations());
            return new ScheduleJudge(saved, opened, host.context(), page, waivers).judge(observer);
        });
    }

    private TestCase testCase(String name, Path file, Supplier<CaseResult> work) {
        observer.caseStarted(name);
        long startNanos = WallClock.nanos();
        CaseResult result;
        try {
            result = work.get();
        } catch (UsageException | HookError | UncontrolledException e) {
            UsageException located = new UsageException(e.getMessage(), e).about(file.toString());
            result = CaseResult.invalid(Problem.Mistake.of(located));
        }
        TestCase ended = new TestCase(name, Optional.of(file), (WallClock.nanos() - startNanos) / 1e9, result);
        observer.caseEnded(ended);
        return ended;
    }

    private Path regressions() {
        return request.settings().get(Settings.REGRESSIONS);
    }

    /**
     * Returns the regression schedule directory if it contains all schedules, otherwise their lowest common directory.
     */
    static Path directoryOfAll(Path regressions, List<Path> schedules) {
        List<Path> files = schedules.stream().map(ScheduleCases::normal).toList();
        Path directory = normal(regressions);
        if (!holds(directory, files)) {
            directory = files.get(0).getParent();
        }
        while (directory.getParent() != null && !holds(directory, files)) {
            directory = directory.getParent();
        }
        return directory;
    }

    private static boolean holds(Path directory, List<Path> files) {
        return files.stream().allMatch(file -> file.startsWith(directory));
    }

    private static Path normal(Path path) {
        return path.toAbsolutePath().normalize();
    }
}

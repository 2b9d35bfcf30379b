package dev.heddle.runner.run;

import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.run.ScenarioLookup.Presence;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The test cases for saved schedules. A mistake in one schedule does not stop the others. */
record ScheduleCases(RunRequest request, RunHost host, RunObserver observer) {

    /** Replays schedules on the targets that they name, with the invariants that the settings select. */
    List<TestCase> replay(List<Path> files) {
        Path directory = directoryOfAll(regressions(), files);
        List<TestCase> cases = new ArrayList<>();
        for (Path file : files) {
            cases.add(testCase(file.toString(), file, () -> {
                ScheduleFile saved = readWithChecks(file);
                String name = directory.relativize(normal(file)).toString();
                return replayAsTest(saved, saved.schedule().header().target(), name);
            }));
        }
        return cases;
    }

    /** Replays a schedule to show its recorded violation. The settings may select other invariants and seeded bugs. */
    TestCase reproduce(RunTask.Reproduction task) {
        return testCase(task.file().toString(), task.file(), () -> {
            ScheduleFile saved = withGivenBugs(readWithChecks(task.file()));
            // A replay that skips events or has other bugs is expected to differ from the recorded hashes.
            boolean mayDiffer =
                    task.strictness() == RunTask.Strictness.LENIENT || request.settings().has(Settings.BUGS);
            return withTarget(saved, saved.schedule().header().target(), target -> {
                RunListener listener = host.context().listener();
                listener.begins("replaying " + task.file().getFileName());
                ReplayJudge judge = ReplayJudge.of(saved, target, request.settings());
                return new ReproductionCase(task, mayDiffer ? judge : judge.comparingHashes(), target, listener)
                        .run(observer);
            });
        });
    }

    private ScheduleFile readWithChecks(Path file) {
        ScheduleFile saved = ScheduleFile.read(file.toString());
        return saved.withHeader(new SearchSettings(request.settings()).withChecks(saved.schedule().header()));
    }

    private ScheduleFile withGivenBugs(ScheduleFile saved) {
        if (!request.settings().has(Settings.BUGS)) {
            return saved;
        }
        return saved.withHeader(saved.schedule().header().withBugs(new SearchSettings(request.settings()).bugs()));
    }

    /** Replays a scenario's regression schedules, each with the settings that it has recorded. */
    List<TestCase> replayRegressions(ScenarioName scenario) {
        RegressionSchedules kept = new RegressionSchedules(regressions(), scenario::isNamedBy);
        return kept.schedules().stream().map(file -> replayOn(scenario, file, kept.name(file))).toList();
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
            return replayAsTest(saved, scenario.id(), name);
        });
    }

    /** Returns a case for each regression schedule whose scenario is not on the classpath, as after a rename. */
    List<TestCase> reportOrphans(ScenarioName searched, Waivers waivers) {
        if (host.mayBundle(searched.id())) {
            // A bundled target runs without the project's classes.
            return List.of();
        }
        ScenarioLookup lookup = new ScenarioLookup(host, request.classPath());
        RegressionSchedules orphans = new RegressionSchedules(
                regressions(), target -> !searched.isNamedBy(target) && lookup.of(target) != Presence.PRESENT);
        List<TestCase> cases = new ArrayList<>();
        for (Path file : orphans.schedules()) {
            RegressionSchedules.targetOf(file).ifPresent(target -> cases.add(testCase(orphans.name(file), file,
                    () -> lookup.of(target) == Presence.NO_METHOD
                            ? withoutMethod(file, target)
                            : withoutClass(file, ScenarioName.parse(target), searched, waivers))));
        }
        return cases;
    }

    private static CaseResult withoutMethod(Path file, String target) {
        return CaseResult.invalid(new Problem.Mistake(file + " is never replayed, because the scenario " + target
                + " does not exist; correct its target, or delete it"));
    }

    private CaseResult withoutClass(Path file, ScenarioName scenario, ScenarioName searched, Waivers waivers) {
        String reason = file + " is not replayed, because " + scenario.type() + " is not on the classpath";
        // A module's src/heddle and src/test are compiled without each other, but share the regression directory.
        Path sources = normal(regressions()).resolveSibling("..").normalize();
        Path scenarios = sources.resolve("heddle");
        Path others = searched.hasFileIn(scenarios) ? sources.resolve("test") : scenarios;
        if (scenario.hasFileIn(others)) {
            return CaseResult.skipped(reason + "; it is replayed with the scenarios in " + others, List.of());
        }
        String name = file.getFileName().toString();
        if (waivers.cover(ObligationType.REPLAYED, name)) {
            return CaseResult.skipped(reason, List.of());
        }
        return CaseResult.inconclusive(List.of(reason,
                "if the scenario was renamed or removed, correct the schedule's target, or delete the schedule",
                "if another run replays it: " + Waivers.advice(List.of(ObligationType.REPLAYED.nameFor(name)))));
    }

    /** @param name the schedule's relative path, after which its report page is named */
    private CaseResult replayAsTest(ScheduleFile saved, String target, String name) {
        Path page = request.out().resolve(name + ".html");
        String pageName = page.getFileName().toString();
        RunFiles.deleteEarlier(Objects.requireNonNull(page.getParent()),
                List.of(pageName, ReportPage.logNameFor(pageName), RegressionCase.nearbyName(saved.path()))::contains);
        return withTarget(saved, target, opened -> {
            host.context().listener().begins("replaying " + name);
            ReplayJudge judge = ReplayJudge.of(saved, opened, request.settings());
            return new RegressionCase(judge, opened, host.context(), page)
                    .run(request.settings().get(Settings.REWRITE), observer);
        });
    }

    /** Opens the target of a schedule for some work. The message of a mistake names the schedule. */
    private CaseResult withTarget(ScheduleFile saved, String target, Function<ResolvedTarget, CaseResult> work) {
        try {
            return host.withTarget(target, saved.schedule().header(), work);
        } catch (UsageException | HookError e) {
            throw new UsageException(e).about(saved.name());
        }
    }

    private TestCase testCase(String name, Path file, Supplier<CaseResult> work) {
        observer.caseStarted(name);
        long startNanos = WallClock.nanos();
        CaseResult result;
        try {
            result = work.get();
        } catch (UsageException e) {
            result = CaseResult.invalid(Problem.Mistake.of(e));
        } catch (UncontrolledException e) {
            Problem.Unsupported action = Problem.Unsupported.of(e.behavior());
            result = CaseResult.of(Status.UNSUPPORTED, action.headline(), action.details()).causedBy(action);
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
            directory = Objects.requireNonNull(files.get(0).getParent());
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

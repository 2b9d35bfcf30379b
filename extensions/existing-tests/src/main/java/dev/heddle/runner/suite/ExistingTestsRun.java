package dev.heddle.runner.suite;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.report.junit.TestReport;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.request.TestFilter;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.run.RunHost;
import dev.heddle.runner.run.RunObserver;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.runner.verdict.Verdicts;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A run of existing tests: their selection, the {@link SuiteRun}, and the verdict with its files. */
record ExistingTestsRun(RunRequest request, RunHost host, RunObserver observer, Optional<IdleExecutors> idle) {

    /** Runs tests in a JVM of Heddle's own, which has the output directory to itself. */
    RunResult run(RunTask.Tests task) {
        Path out = RunFiles.requireWritable(directory(request.out()).toString());
        RunSummary.claim(out, settings().shard());
        requireValidSettings();
        SuiteOptions options = options(TestClasses.on(request.classPath()), out);
        if (task.selection() instanceof RunTask.ByBuild listed) {
            options = options.with(options.plan().budget().forModule(listed.fractionOfBuild()));
        }

        List<TestSelection> all = select(task.selection(), options);
        List<String> names = all.stream().map(TestSelection::className).toList();
        List<String> own = settings().shard().select(names);
        Path reports = directory(task.reports());
        RunFiles.claim(reports, own.stream().map(TestReport::xmlFile).toList());
        TestFilter filter = isReplay() ? TestFilter.NONE : task.filter();
        List<TestSelection> classes = TestListing.filter(filter,
                options.classes(), all.stream().filter(type -> own.contains(type.className())).toList(), this::note);

        boolean typed = task.selection() instanceof RunTask.ByName;
        TestPolicy policy = settings().testPolicy(typed ? TestPolicy.ON_COMMAND_LINE : TestPolicy.IN_PLUGIN);
        SuiteRun run = suiteRun(options, policy);
        List<TestVerdict> verdicts = new ArrayList<>(run.run(classes, settings().jobs(), writingXml(reports)));
        if (task.selection() instanceof RunTask.ByBuild listed) {
            verdicts.addAll(report(listed.unrunnable(), policy));
        }
        observer.testsEnded();
        boolean interrupted = host.context().control().stopRequested();
        if (typed && !interrupted) {
            requireAll(classes, verdicts);
        }
        updateAccepted(options, verdicts, out);

        Verdict verdict = interrupted ? Verdict.INTERRUPTED : policy.judge(verdicts);
        SuiteSummary suite = new SuiteSummary(Set.copyOf(names).hashCode(), verdicts, run.caveats(), Optional.empty());
        if (!interrupted && !isReplay()) {
            saveForMerge(RunResult.ofSuite(verdict, policy.shard(), suite), out);
        }
        return RunResult.ofSuite(verdict, policy.shard(), suite.savePages(out, verdict, this::note));
    }

    /** Runs tests in the JVM of a test framework, which may be one of several that share the output directory. */
    RunResult run(RunTask.EmbeddedTests task) {
        TestPolicy policy = settings().testPolicy(TestPolicy.IN_TEST_JVM);
        List<TestSelection> classes =
                task.classes().stream().filter(type -> policy.shard().includes(type.className())).toList();
        List<String> names = classes.stream().map(TestSelection::className).toList();
        Optional<BuildDirectory> directory =
                task.module().map(module -> new BuildDirectory(request.out(), module, policy, this::note));
        directory.ifPresent(shared -> shared.begin(names));

        SuiteOptions options = options(new TestClasses(request.classPath(), task.assertions()), request.out());
        SuiteRun run = suiteRun(options.with(options.plan().budget().forModule(task.fractionOfBuild())), policy);
        List<TestVerdict> verdicts = new ArrayList<>(run.run(classes, settings().jobs(), observer));
        verdicts.addAll(report(task.unrunnable(), policy));
        updateAccepted(options, verdicts, Objects.requireNonNull(request.out().toAbsolutePath().getParent()));

        directory.ifPresent(shared -> shared.end(names, verdicts, run.caveats()));
        SuiteSummary suite = new SuiteSummary(task.module().orElse(0), verdicts, run.caveats(), Optional.empty());
        return RunResult.ofSuite(policy.judge(verdicts), policy.shard(), suite);
    }

    private boolean isReplay() {
        return settings().has(Settings.SCHEDULE);
    }

    /** Keeps a replay from overwriting the results of the run that saved its schedule. */
    private Path directory(Path requested) {
        return isReplay() ? requested.resolve("replay") : requested;
    }

    private void requireValidSettings() {
        if (request.classPath().isEmpty()) {
            throw new UsageException(
                    "missing --classpath; specify the directories and jars for the tests and their libraries");
        }
        List<Setting<?>> ofSearches =
                List.of(Settings.SHARD, Settings.WRITE_ACCEPTED, Settings.BEGINS_AT, Settings.REAL);
        for (Setting<?> ofSearch : ofSearches) {
            if (isReplay() && settings().has(ofSearch)) {
                throw new UsageException(settings().spelling(ofSearch)
                        + " has no effect on a schedule; remove the option, or edit the schedule");
            }
        }
    }

    private SuiteOptions options(TestClasses classes, Path out) {
        SuiteOptions options = SuiteOptions.of(classes, settings(), out, host.context().verifier()::command);
        if (isReplay() || !settings().has(Settings.SINCE)) {
            return options;
        }
        GitChanges changes = new GitChanges(Path.of("").toAbsolutePath(), settings().get(Settings.SINCE));
        Optional<String> file = changes.affectingAnyTest();
        if (file.isPresent()) {
            note(file.get() + " has changed and may affect any test, so all tests are searched");
            return options;
        }
        return options.with(changes.lines());
    }

    private SuiteRun suiteRun(SuiteOptions options, TestPolicy policy) {
        SuiteRun run = new SuiteRun(options, host.context().listener(), host.context().control())
                .failingOnWarnings(policy.failsOnWarnings()).acceptingUnsupported(policy.acceptsUnsupported());
        return idle.map(run::reusing).orElse(run);
    }

    private List<TestSelection> select(RunTask.Selection selection, SuiteOptions options) {
        if (isReplay()) {
            // The schedule may run other tests of the class, and they may fail too.
            return List.of(SuiteOptions.subject(options.kept().get(0).schedule()).with(List.of()));
        }
        if (selection instanceof RunTask.ByBuild listed) {
            return new TestDiscovery(request.classPath(), request.classPath()).resolve(listed.tests());
        }
        return TestListing.expandWildcards(options.classes(), discover((RunTask.ByName) selection));
    }

    private List<TestSelection> discover(RunTask.ByName wanted) {
        host.context().listener().begins("looking for tests");
        try {
            TargetClassPath.requireUsable(wanted.scanned(), "--scan");
        } catch (LoadingException e) {
            throw new UsageException(e);
        }
        List<Path> scanned = wanted.scanned().isEmpty() ? request.classPath() : wanted.scanned();
        List<String> names = wanted.names();
        List<TestSelection> found = new TestDiscovery(request.classPath(), scanned).find(names, wanted.excluded());
        if (found.isEmpty()) {
            throw new UsageException("no tests were found" + (names.isEmpty() ? "" : " in " + String.join(", ", names))
                    + "; compile them, and put them on the classpath with their framework");
        }
        return found;
    }

    private Verdicts writingXml(Path reports) {
        return new Verdicts() {
            @Override
            public void known(TestVerdict verdict) {
                observer.known(verdict);
            }

            @Override
            public void ofClass(String className, List<TestVerdict> verdicts) {
                try {
                    RunSummary.writeXml(verdicts, reports);
                } catch (IOException e) {
                    note("cannot write the XML report for " + className + ": " + FileErrors.words(e));
                }
                observer.ofClass(className, verdicts);
            }
        };
    }

    private List<TestVerdict> report(List<RunTask.Unrunnable> tests, TestPolicy policy) {
        if (isReplay()) {
            return List.of();
        }
        List<TestVerdict> verdicts = tests.stream()
                .map(one -> TestVerdict.notRun(one.className(), one.test(), Status.UNSUPPORTED, one.reason()))
                .map(policy::apply).toList();
        verdicts.forEach(observer::known);
        return verdicts;
    }

    /**
     * Rejects a test name that is not found in any class, because a run that ignored it would seem to have checked it.
     */
    private static void requireAll(List<TestSelection> classes, List<TestVerdict> verdicts) {
        for (TestSelection selection : classes) {
            for (String test : selection.tests()) {
                if (verdicts.stream().noneMatch(verdict -> accountsFor(verdict, test))) {
                    throw new UsageException("cannot find test '" + test + "' in " + selection.className()
                            + "; run the class without #METHOD and with --json to see the names of its tests");
                }
            }
        }
    }

    private static boolean accountsFor(TestVerdict verdict, String test) {
        if (verdict.test().equals(TestProgress.FIXTURE)) {
            // The fixture has failed, maybe before the framework could name any test.
            return true;
        }
        return verdict.test().equals(test) || TestSelection.method(verdict.test()).equals(test);
    }

    private void updateAccepted(SuiteOptions options, List<TestVerdict> verdicts, Path locked) {
        if (options.known().growing()) {
            observer.saved(options.known().update(verdicts, locked));
        }
    }

    private void saveForMerge(RunResult result, Path out) {
        try {
            ResultFile.write(result, out);
        } catch (IOException e) {
            String message = "cannot write the results to " + out + ": " + FileErrors.words(e);
            if (result.verdict().status() != Status.FAILED) {
                throw new UsageException(message, e);
            }
            // The run fails anyway, and its result must still report the test failures.
            note(message);
        }
    }

    private SettingValues settings() {
        return request.settings();
    }

    private void note(String message) {
        host.context().listener().note(message);
    }
}

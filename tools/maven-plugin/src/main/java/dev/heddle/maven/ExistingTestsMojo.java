package dev.heddle.maven;

import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.probe.TestLaunch;
import dev.heddle.runner.fork.ForkedJvm;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.MergedTests;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.suite.TestFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.model.Build;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.FileUtils;

/** The base class for the goals that run the project's existing tests. */
abstract class ExistingTestsMojo extends HeddleMojo {
    private static final String SKIPPING = "; or skip the goal with -Dheddle.skip";

    /** The properties omitted from the replay command, because they are unnecessary or must not be shown. */
    private static final Pattern NOT_REPLAYED =
            Pattern.compile("(?i)(heddle|maven|aether|style)\\..*|(it\\.)?test|.*(password|secret|token|key).*");

    private static final Pattern TEST_CLASS = Pattern.compile("(?m)^target: test:([^#\\s]+)");
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|scala|kt|groovy)");

    @Inject
    private LifecycleExecutor lifecycle;

    @Inject
    private BuildPluginManager plugins;

    /** The saved schedule to replay instead of searching, or null. */
    private String schedule;

    /** Returns the goals that run the tests, by plugin key. */
    abstract Map<String, String> runners();

    @Override
    final List<Setting<?>> supportedSettings() {
        return Settings.ofRun(Setting.Scope.EXISTING_TESTS);
    }

    @Override
    final boolean warnsAboutOtherSettings() {
        return calledDirectly() || !isBound(project(), "fuzz");
    }

    @Override
    final void run() throws IOException, MojoExecutionException, MojoFailureException {
        deleteSummaries(goalName(), project());
        // Plugins such as JaCoCo's set their properties in the copy of the project that compiled the tests.
        project().getExecutionProject().getProperties().forEach(project().getProperties()::put);
        List<RunResult> results = new ArrayList<>();
        Path root = Path.of(session().getExecutionRootDirectory());
        schedule = values().find(Settings.SCHEDULE).map(Path::toString).orElse(null);
        if (schedule != null && modules().size() > 1 && Files.exists(root.resolve(schedule))) {
            schedule = root.resolve(schedule).normalize().toString();
        }
        if (schedule != null && !isOfThisModule(Path.of(schedule))) {
            getLog().info("the schedule belongs to another module");
        } else {
            List<TestRunner> runners = TestRunner.of(project(), runners());
            int first = firstRunner(runners.size());
            for (int i = first; i < runners.size() && (schedule == null || results.isEmpty()); i++) {
                Path directory = base().resolve(out()).resolve(goalName() + (results.isEmpty() ? "" : "-" + (i + 1)));
                Optional<RunResult> result = run(runners.get(i), directory, runners.size() - i);
                Optional<TestRunner> recent = runners.get(i).forJunit5(project());
                if (result.isEmpty() && recent.isPresent()) {
                    result = run(recent.get(), directory, runners.size() - i);
                }
                result.ifPresent(results::add);
            }
        }
        // A goal that is bound to a phase fails immediately, so that a module with a flaky test is not installed.
        if (!calledDirectly() || modules().size() == 1 || schedule != null) {
            for (RunResult result : results) {
                requirePassed(result);
            }
        } else {
            results.forEach(result -> failureOf(result).ifPresent(failure -> results().defer(project(), failure)));
        }
        end(false);
    }

    /** Returns the index of the plugin execution whose directory contains the schedule, or 0 if there is none. */
    private int firstRunner(int runners) {
        return IntStream.range(0, schedule == null ? 0 : runners)
                .filter(i -> schedule.contains("/" + goalName() + "-" + (i + 1) + "/")).findFirst().orElse(0);
    }

    /**
     * Runs the tests for one plugin execution. Returns empty if it has none.
     *
     * @param remaining the number of executions that share the module's remaining time
     */
    private Optional<RunResult> run(TestRunner runner, Path directory, int remaining)
            throws IOException, MojoExecutionException {
        long startNanos = WallClock.nanos();
        getLog().info("discovering the tests and settings of " + runner.name() + " (dry run)");
        Path temporary = Files.createTempDirectory(Files.createDirectories(base().resolve(out())), "probe-");
        try {
            TestLaunch launch = runner.probe(session(), lifecycle, plugins, temporary).orElse(null);
            if (launch == null || launch.tests().isEmpty() && launch.unsupported().isEmpty()) {
                getLog().info("there are no tests");
                return Optional.empty();
            }
            ForkedJvm.Host host =
                    new ForkedJvm.Host(Path.of(launch.javaHome()), Path.of(launch.directory()), launch.environment());
            RunResult result = jvm(host, launch.flags()).replayingWith(replayCommand() + "%s", base())
                    .run(request(launch, classPath(launch, temporary), directory, remaining), getLog()::info);
            if (result.isError() || result.isInterrupted()) {
                throw new MojoExecutionException(result.verdict().reason());
            }
            long nanos = WallClock.nanos() - startNanos;
            getLog().info(String.format(Locale.ROOT, "%s (%.0f s)", result.testConclusion(), nanos / 1e9));
            results().add(result, nanos);
            return Optional.of(result);
        } finally {
            FileUtils.deleteDirectory(temporary.toFile());
        }
    }

    /** Returns the test classpath, which stands in for the module path of a project that has one. */
    private List<Path> classPath(TestLaunch launch, Path temporary) throws IOException {
        List<String> entries = new ArrayList<>(launch.classPath());
        Build build = project().getBuild();
        if (Stream.of(build.getOutputDirectory(), build.getTestOutputDirectory()).anyMatch(ModuleServices::isModule)) {
            getLog().info("Java modules are run on the classpath, so tests that check module names or"
                    + " encapsulation will fail");
            entries.add(ModuleServices.write(entries, temporary.resolve("services")).toString());
        }
        return entries.stream().map(Path::of).toList();
    }

    private RunRequest request(TestLaunch launch, List<Path> classPath, Path directory, int remaining)
            throws IOException {
        boolean relative = modules().size() == 1 && Path.of(launch.directory()).equals(base());
        Function<Path, Path> shown = path -> relative ? relative(path) : base().resolve(path);
        SettingValues own = values().with(Settings.REGRESSIONS, shown.apply(regressions()));
        if (own.has(Settings.TIME)) {
            own = own.with(Settings.TIME, timeLeft(remaining));
        }
        if (own.has(Settings.ACCEPT)) {
            own = own.with(Settings.ACCEPT, shown.apply(own.get(Settings.ACCEPT)));
        }
        if (schedule != null) {
            own = own.without(Settings.BEGINS_AT, Settings.SHARD).with(Settings.SCHEDULE,
                    shown.apply(Path.of(schedule)));
        }
        RunTask.Selection selection = new RunTask.ByBuild(
                launch.tests(), RunTask.Unrunnable.withoutClass(launch.unsupported()), fractionOfBuild() / remaining);
        return new RunRequest(
                new RunTask.Tests(selection, TestFilter.NONE, reports()), classPath, own, shown.apply(directory));
    }

    /** Returns this module's share of the time. A module gets more if it has more test files. */
    private String timeLeft(int remaining) throws IOException {
        long nanos = results().nanosFor(project().getId(), values().get(Settings.TIME), testFileCounts()) / remaining;
        return Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)) + "ms";
    }

    private double fractionOfBuild() throws IOException {
        Map<String, Long> counts = testFileCounts();
        return (double) counts.get(project().getId()) / counts.values().stream().mapToLong(Long::longValue).sum();
    }

    private Map<String, Long> testFileCounts() throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (MavenProject module : modules()) {
            Path tests = Path.of(module.getBuild().getTestSourceDirectory()).getParent();
            try (Stream<Path> files = Files.isDirectory(tests) ? Files.walk(tests) : Stream.of()) {
                sizes.put(module.getId(), files.filter(file -> SOURCE.matcher(file.toString()).matches()).count());
            }
        }
        sizes.merge(project().getId(), 1L, Math::max);
        return sizes;
    }

    /** Returns the replay command, without the schedule's file name. */
    private String replayCommand() {
        List<String> profiles = session().getRequest().getActiveProfiles();
        Properties given = session().getUserProperties();
        // Plugins can add user properties, so keep only those on the command line.
        String typed = System.getProperty("sun.java.command", "");
        return "mvn " + goal(goalName()) + (profiles.isEmpty() ? "" : " -P" + String.join(",", profiles))
                + given.stringPropertyNames().stream().sorted().filter(NOT_REPLAYED.asMatchPredicate().negate())
                        .filter(typed::contains)
                        .map(name -> " -D" + name + "=" + given.getProperty(name))
                        .map(word -> word.lastIndexOf(' ') > 0 ? " '" + word.strip() + "'" : word)
                        .collect(Collectors.joining())
                + " -Dheddle.schedule=";
    }

    /**
     * Returns true if a schedule is in this module, or is in no module and names a class in this one. A missing file
     * matches every module, so that the error is reported.
     */
    private boolean isOfThisModule(Path file) throws IOException {
        Matcher target = TEST_CLASS.matcher(Files.isRegularFile(file) ? Files.readString(file) : "");
        boolean hasClass = !target.find() || modules().size() == 1 || Files.exists(
                Path.of(project().getBuild().getTestOutputDirectory(), target.group(1).replace('.', '/') + ".class"));
        return modules().stream().filter(module -> !module.getPackaging().equals("pom"))
                .map(module -> module.getBasedir().toPath())
                .filter(directory -> directory.resolve(file).startsWith(directory)
                        && Files.exists(directory.resolve(file)))
                .max(Comparator.comparingInt(Path::getNameCount)).map(base()::equals).orElse(hasClass);
    }

    private void requirePassed(RunResult result) throws MojoFailureException {
        Optional<MojoFailureException> failure = failureOf(result);
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Returns a run's failure. If the run checked no tests, the build-wide verdict decides. */
    private Optional<MojoFailureException> failureOf(RunResult result) {
        if (result.verdict().passed() || result.checkedNoTest()) {
            return Optional.empty();
        }
        String page = pagesOf(result).map(pages -> ", and " + shown(pages.html())).orElse("");
        return Optional.of(new MojoFailureException(result.testConclusion() + "; see above" + page));
    }

    private static Optional<SuiteSummary.Pages> pagesOf(RunResult result) {
        return result.suite().flatMap(SuiteSummary::pages);
    }

    private Path shown(Path file) {
        return modules().size() == 1 ? relative(file) : file;
    }

    private BuildResults results() {
        return BuildResults.of(session(), goalName());
    }

    @Override
    final void skipped() throws IOException, MojoFailureException {
        end(true);
    }

    /** Finishes the goal in this module. The last module summarizes the whole build. */
    private void end(boolean skipped) throws IOException, MojoFailureException {
        if (!results().recordEnd(project().getId(), skipped, modulesWithGoal())) {
            return;
        } else if (results().isUnchecked()) {
            throw new MojoFailureException("no test was checked: the build has no tests" + SKIPPING);
        }
        List<RunResult> all = results().all();
        if (modules().size() > 1 && schedule == null && !all.isEmpty()) {
            // Each module has applied its own settings to its verdicts.
            TestPolicy policy = new TestPolicy(values().shard(), false, false, TestPolicy.IN_PLUGIN);
            RunResult sum = new MergedTests(all).conclude(policy, summaryDirectory(goalName()), getLog()::warn);
            getLog().info("all modules: " + sum.testConclusion()
                    + pagesOf(sum).map(pages -> "; Markdown summary in " + pages.markdown()).orElse(""));
            results().failDeferred(session().getResult(), project());
            all = List.of(sum);
        }
        if (!all.isEmpty() && all.stream().allMatch(RunResult::checkedNoTest)) {
            throw new MojoFailureException(all.get(0).testConclusion() + SKIPPING);
        }
    }
}

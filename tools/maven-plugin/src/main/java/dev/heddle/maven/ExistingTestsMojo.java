package dev.heddle.maven;

import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.probe.TestLaunch;
import dev.heddle.runner.fork.ForkedJvm;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.request.TestFilter;
import dev.heddle.runner.result.MergedTests;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.result.TestPolicy;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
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
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.model.Build;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;

/** The base class for the goals that run the project's existing tests. */
abstract class ExistingTestsMojo extends HeddleMojo {
    private static final String SKIPPING = "; or skip the goal with -Dheddle.skip";

    /** The properties omitted from the replay command, because they are unnecessary or must not be shown. */
    private static final Pattern NOT_REPLAYED =
            Pattern.compile("(?i)(heddle|maven|aether|style)\\..*|(it\\.)?test|.*(password|secret|token|key).*");

    private static final Pattern TEST_CLASS = Pattern.compile("^test:([^#\\s]+)");
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|scala|kt|groovy)");

    @Inject
    private LifecycleExecutor lifecycle;

    @Inject
    private BuildPluginManager plugins;

    private MultiJvmSpecs specs;

    /** Returns the goals that run the tests, by plugin key. */
    abstract Map<String, String> runners();

    /** Returns the multi-JVM specs that this goal runs. */
    MultiJvmSpecs multiJvmSpecs() {
        return MultiJvmSpecs.none();
    }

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
        specs = multiJvmSpecs();
        Optional<Path> schedule = schedule();
        List<RunResult> results = schedule.isPresent() ? replay(schedule.get()) : search();
        // A goal that is bound to a phase fails immediately, so that a module with a flaky test is not installed.
        if (!calledDirectly() || modules().size() == 1 || schedule.isPresent()) {
            for (RunResult result : results) {
                requirePassed(result);
            }
        } else {
            results.forEach(result -> failureOf(result).ifPresent(failure -> results().defer(project(), failure)));
        }
        end(false);
    }

    /** Returns the saved schedule to replay instead of searching, if the user has named one. */
    private Optional<Path> schedule() {
        Path root = Path.of(session().getExecutionRootDirectory());
        return values().find(Settings.SCHEDULE).map(named -> {
            // Each module has its own base directory, but the user has typed a path that is relative to the root.
            boolean isFromRoot = modules().size() > 1 && Files.exists(root.resolve(named));
            return isFromRoot ? root.resolve(named).normalize() : named;
        });
    }

    /** Searches the tests of each plugin execution. Returns the results of the executions that have tests. */
    private List<RunResult> search() throws IOException, MojoExecutionException {
        List<TestRunner> runners = TestRunner.of(project(), runners());
        List<RunResult> results = new ArrayList<>();
        for (int i = 0; i < runners.size(); i++) {
            String name = results.isEmpty() ? goalName() : numberedDirectory(i);
            runWithFallback(runners.get(i), name, runners.size() - i).ifPresent(results::add);
        }
        runRemainingSpecs().ifPresent(results::add);
        return results;
    }

    /** Replays a schedule with the first plugin execution that has tests. Returns at most one result. */
    private List<RunResult> replay(Path schedule) throws IOException, MojoExecutionException {
        if (!isOfThisModule(schedule)) {
            getLog().info("the schedule belongs to another module");
            return List.of();
        }
        List<TestRunner> runners = TestRunner.of(project(), runners());
        for (int i = firstRunner(schedule, runners.size()); i < runners.size(); i++) {
            Optional<RunResult> result = runWithFallback(runners.get(i), goalName(), runners.size() - i);
            if (result.isPresent()) {
                return List.of(result.get());
            }
        }
        return runRemainingSpecs().stream().toList();
    }

    /** Runs the multi-JVM specs of a module that has no other tests. */
    private Optional<RunResult> runRemainingSpecs() throws IOException, MojoExecutionException {
        if (!specs.areLeft()) {
            return Optional.empty();
        }
        TestLaunch plain = new TestLaunch(System.getProperty("java.home"), base().toString(), List.of(),
                System.getenv(), List.of(), List.of(), List.of());
        return Optional.of(launch(plain, request(plain, classPath(), base().resolve(out()).resolve(goalName()), 1)));
    }

    /** Returns the index of the plugin execution whose directory contains the schedule, or 0 if there is none. */
    private int firstRunner(Path schedule, int runners) {
        return IntStream.range(0, runners)
                .filter(i -> schedule.toString().contains("/" + numberedDirectory(i) + "/")).findFirst().orElse(0);
    }

    /** Returns the directory name for a plugin execution that is not the first with tests, such as {@code test-2}. */
    private String numberedDirectory(int index) {
        return goalName() + "-" + (index + 1);
    }

    /** Runs a plugin execution's tests. If an old Surefire finds none, tries a version that supports JUnit 5. */
    private Optional<RunResult> runWithFallback(TestRunner runner, String directoryName, int remaining)
            throws IOException, MojoExecutionException {
        boolean selectsSpecs = specs.areLeft() && session().getUserProperties().containsKey("test");
        if (selectsSpecs && runner.createsSelectedClasses(project())) {
            // A node class fails if it is created outside of its spec.
            return Optional.empty();
        }
        Path directory = base().resolve(out()).resolve(directoryName);
        Optional<RunResult> result = run(runner, directory, remaining);
        Optional<TestRunner> recent = runner.forJunit5(project());
        if (result.isEmpty() && recent.isPresent()) {
            return run(recent.get(), directory, remaining);
        }
        return result;
    }

    /**
     * Runs the tests for one plugin execution. Returns empty if it has none.
     *
     * @param remaining the number of executions that share the module's remaining time
     */
    private Optional<RunResult> run(TestRunner runner, Path directory, int remaining)
            throws IOException, MojoExecutionException {
        getLog().info("discovering the tests and settings of " + runner.name() + " (dry run)");
        Path temporary = Files.createTempDirectory(Files.createDirectories(base().resolve(out())), "probe-");
        try {
            Optional<TestLaunch> probed = runner.probe(session(), lifecycle, plugins, temporary)
                    .filter(found -> !found.tests().isEmpty() || !found.unsupported().isEmpty());
            if (probed.isEmpty()) {
                getLog().info("there are no tests");
                return Optional.empty();
            }
            TestLaunch launch = probed.get();
            return Optional.of(launch(launch, request(launch, classPath(launch, temporary), directory, remaining)));
        } finally {
            deleteTree(temporary);
        }
    }

    /** Maven does not share its own file utilities, and a dependency would join the classpath of the tests' JVM. */
    private static void deleteTree(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Runs a request in a JVM like the one of the build's tests, and records its result. */
    private RunResult launch(TestLaunch launch, RunRequest request) throws IOException, MojoExecutionException {
        long startNanos = WallClock.nanos();
        ForkedJvm.Host host =
                new ForkedJvm.Host(Path.of(launch.javaHome()), Path.of(launch.directory()), launch.environment());
        RunResult result =
                jvm(host, launch.flags()).replayingWith(replayCommand() + "%s", base()).run(request, getLog()::info);
        if (result.isError() || result.isInterrupted()) {
            throw new MojoExecutionException(result.verdict().reason());
        }
        long nanos = WallClock.nanos() - startNanos;
        getLog().info(String.format(Locale.ROOT, "%s (%.0f s)", result.testConclusion(), nanos / 1e9));
        results().add(result, nanos);
        return result;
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
        SettingValues own = values().withRelocated(Settings.REGRESSIONS, shown.apply(regressions()));
        if (own.has(Settings.TIME)) {
            own = own.with(Settings.TIME, timeLeft(remaining));
        }
        if (own.has(Settings.ACCEPT)) {
            own = own.with(Settings.ACCEPT, shown.apply(own.get(Settings.ACCEPT)));
        }
        Optional<Path> schedule = schedule();
        if (schedule.isPresent()) {
            // A schedule has its own settings, and is replayed whichever shard its test belongs to.
            own = own.without(Settings.BEGINS_AT, Settings.REAL, Settings.SHARD)
                    .with(Settings.SCHEDULE, shown.apply(schedule.get()));
        }
        // A time that the user has set is already divided, with what earlier modules have left over.
        double fraction = own.has(Settings.TIME) ? 1 : fractionOfBuild() / remaining;
        RunTask.Selection selection = new RunTask.ByBuild(
                specs.addTo(launch.tests()), RunTask.Unrunnable.withoutClass(launch.unsupported()), fraction);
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
        // This module has tests, even if they are not in the usual directory, so its share must not be zero.
        sizes.merge(project().getId(), 1L, Math::max);
        return sizes;
    }

    /** Returns the replay command, without the schedule's file name. */
    private String replayCommand() {
        StringJoiner command = new StringJoiner(" ").add("mvn").add(goal(goalName()));
        List<String> profiles = session().getRequest().getActiveProfiles();
        if (!profiles.isEmpty()) {
            command.add("-P" + String.join(",", profiles));
        }
        Properties given = session().getUserProperties();
        // Plugins can add user properties, so keep only those on the command line.
        String typed = System.getProperty("sun.java.command", "");
        for (String name : new TreeSet<>(given.stringPropertyNames())) {
            if (typed.contains(name) && !NOT_REPLAYED.matcher(name).matches()) {
                String word = "-D" + name + "=" + given.getProperty(name);
                command.add(word.contains(" ") ? "'" + word.strip() + "'" : word);
            }
        }
        return command.add("-Dheddle.schedule=").toString();
    }

    /** Returns true if a schedule is in this module, or is in no module and names a class in this one. */
    private boolean isOfThisModule(Path file) throws IOException {
        Optional<Path> innermostModule = modules().stream().filter(module -> !module.getPackaging().equals("pom"))
                .map(module -> module.getBasedir().toPath())
                .filter(directory -> directory.resolve(file).startsWith(directory))
                .filter(directory -> Files.exists(directory.resolve(file)))
                .max(Comparator.comparingInt(Path::getNameCount));
        if (innermostModule.isPresent()) {
            return innermostModule.get().equals(base());
        }
        if (modules().size() == 1) {
            return true;
        }
        // A file that is missing or names no test matches every module, so that the error is reported.
        String target = Files.isRegularFile(file) ? RegressionSchedules.targetOf(file).orElse("") : "";
        Optional<String> testClass = TEST_CLASS.matcher(target).results().map(match -> match.group(1)).findFirst();
        return testClass.map(this::hasTestClass).orElse(true);
    }

    private boolean hasTestClass(String name) {
        Path testClasses = Path.of(project().getBuild().getTestOutputDirectory());
        return specs.contains(name) || Files.exists(testClasses.resolve(name.replace('.', '/') + ".class"));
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
        return new BuildResults(session().getRepositorySession().getData(), goalName());
    }

    @Override
    final void skipped() throws IOException, MojoFailureException {
        end(true);
    }

    private String whyNoTests() {
        for (String filter : List.of("test", "it.test")) {
            String pattern = session().getUserProperties().getProperty(filter);
            if (pattern != null) {
                return "none matches -D" + filter + "=" + pattern + "; check its spelling";
            }
        }
        return "the build has no tests" + SKIPPING;
    }

    /** Finishes the goal in this module. The last module summarizes the whole build. */
    private void end(boolean skipped) throws IOException, MojoFailureException {
        boolean isLast = results().recordEnd(project().getId(), skipped, modulesWithGoal());
        if (!isLast) {
            return;
        }
        if (results().isUnchecked()) {
            throw new MojoFailureException("no test was checked: " + whyNoTests());
        }
        List<RunResult> all = results().all();
        if (modules().size() > 1 && schedule().isEmpty() && !all.isEmpty()) {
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

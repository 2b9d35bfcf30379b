package dev.heddle.maven;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.junit.TestReport;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.OperatingSystem;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.fork.ForkedJvm;
import dev.heddle.runner.request.RunRequest;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.settings.BuildProperties;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/** The base class for all goals. Holds the common parameters, and starts Heddle's JVM. */
abstract class HeddleMojo extends AbstractMojo {
    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private MojoExecution execution;

    @Parameter(defaultValue = "${plugin.artifacts}", readonly = true, required = true)
    private List<Artifact> pluginArtifacts;

    @Parameter(defaultValue = "${project.testClasspathElements}", readonly = true, required = true)
    private List<String> testClassPath;

    /** Skips the goal. */
    @Parameter(property = "heddle.skip", defaultValue = "false")
    private boolean skip;

    /** Skips the goal when tests are skipped. */
    @Parameter(property = "skipTests", defaultValue = "false")
    private boolean skipTests;

    /** Skips the goal when tests are skipped. */
    @Parameter(property = "maven.test.skip", defaultValue = "false")
    private boolean mavenTestSkip;

    /**
     * Heddle's settings, such as <code>&lt;executions&gt;50&lt;/executions&gt;</code>; docs/settings.md lists them. A
     * system property such as <code>-Dheddle.executions=50</code> or its environment variable takes precedence.
     */
    @Parameter
    private Map<String, String> settings = new TreeMap<>();

    /** The output directory for runs. */
    @Parameter(property = "heddle.out", defaultValue = "${project.build.directory}/heddle")
    private File out;

    /** The directory for reports: XML in Surefire's format, and a summary in Markdown. */
    @Parameter(property = "heddle.reports", defaultValue = "${project.build.directory}/heddle-reports")
    private File reports;

    /** Flags for the separate JVM, such as <code>-Xmx2g</code>. */
    @Parameter(property = "heddle.jvmArguments")
    private List<String> jvmArguments;

    private SettingValues values;

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        GivenProperties given = GivenProperties.of(session);
        Plugin configured = project.getPlugin(execution.getPlugin().getKey());
        if (configured != null) {
            ConfigurationElements.requireKnown(configured, execution.getMojoDescriptor().getPluginDescriptor());
        }
        given.configure(this, session, execution);
        try {
            values = readSettings();
            if (skip || skipTests || mavenTestSkip) {
                getLog().info("skipped");
                skipped();
            } else {
                OperatingSystem.requireSupported();
                run();
            }
        } catch (IOException | UsageException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    /** Reads settings from the POM's properties and the plugin configuration, then applies the user's overrides. */
    private SettingValues readSettings() {
        SettingValues ofPom = BuildProperties.read(project.getProperties()::getProperty, Map.of());
        for (Map.Entry<String, String> element : settings.entrySet()) {
            Setting<?> setting = SettingValues.named(element.getKey(), Settings.all());
            // Maven passes null for an empty element, and for a property that is not defined.
            if (element.getValue() != null) {
                ofPom = ofPom.withText(setting, "<" + setting.name() + ">", element.getValue());
            }
        }
        BuildProperties.requireKnown(session.getUserProperties().stringPropertyNames());
        BuildProperties.requireKnown(session.getSystemProperties().stringPropertyNames());
        SettingValues given = BuildProperties.read(
                name -> session.getUserProperties().getProperty(name, session.getSystemProperties().getProperty(name)),
                System.getenv());
        if (warnsAboutOtherSettings()) {
            given.outside(supportedSettings()).forEach(
                    setting -> getLog().warn(given.spelling(setting) + " has no effect on the goal " + goalName()));
        }
        return ofPom.overriddenBy(given);
    }

    /** Returns true if unsupported settings cause a warning, or false if they are probably meant for another goal. */
    boolean warnsAboutOtherSettings() {
        return calledDirectly();
    }

    /** Returns the settings that this goal applies, besides the JVM-wide ones. */
    List<Setting<?>> supportedSettings() {
        return List.of();
    }

    /** Returns the settings without those that are meant for other goals. */
    final SettingValues values() {
        return values.restrictedTo(supportedSettings());
    }

    abstract void run() throws IOException, MojoExecutionException, MojoFailureException;

    /** Called instead of {@link #run} if the user skipped the goal. */
    void skipped() throws IOException, MojoFailureException {}

    /** Runs a task on the test classpath, in a JVM of its own. */
    final RunResult run(RunTask task, SettingValues given) throws IOException {
        SettingValues relocated = given.withRelocated(Settings.REGRESSIONS, regressions());
        RunRequest request = new RunRequest(task, classPath(), relocated, out());
        return jvm().run(request, getLog()::info);
    }

    /** Returns the JVM for scenarios. */
    final ForkedJvm jvm() {
        return jvm(ForkedJvm.Host.in(base()), List.of())
                .replayingWith("mvn test-compile " + goal("replay") + " -Dheddle.schedules=%s", base());
    }

    /** @param ofTests the options of the build's test JVM */
    final ForkedJvm jvm(ForkedJvm.Host host, List<String> ofTests) {
        List<Path> own = pluginArtifacts.stream().map(artifact -> artifact.getFile().toPath()).toList();
        List<String> options = new ArrayList<>(ofTests);
        if (jvmArguments != null) {
            options.addAll(jvmArguments);
        }
        return new ForkedJvm(host, own, options);
    }

    final List<Path> classPath() {
        return testClassPath.stream().map(Path::of).filter(Files::exists).toList();
    }

    /** Fails the goal with the given errors, if any. */
    private void requireNoErrors(List<String> errors) throws MojoExecutionException {
        if (errors.isEmpty()) {
            return;
        }
        String message = String.join(System.lineSeparator(), errors);
        Path tests = Path.of(project.getBuild().getTestOutputDirectory());
        if (!Files.exists(tests)) {
            message += "; " + relative(tests) + " does not exist: compile the tests first, as in mvn test-compile"
                    + " heddle:" + execution.getGoal();
        }
        throw new MojoExecutionException(message);
    }

    /** Fails the goal if any report contains errors or failures. The failures have already been logged. */
    final void requireAllPassed(List<TestReport> all) throws MojoExecutionException, MojoFailureException {
        requireNoErrors(all.stream().flatMap(report -> report.errors().stream()).distinct().toList());
        long failures = all.stream().mapToLong(report -> report.count(TestReport.Status.FAILED)).sum();
        if (failures > 0) {
            throw new MojoFailureException(Quantity.of(failures, "failure") + "; see above, and the reports in "
                    + relative(reports()));
        }
    }

    /** Returns true if the goal was named on Maven's command line rather than bound to a phase. */
    final boolean calledDirectly() {
        return execution.getSource() == MojoExecution.Source.CLI;
    }

    /**
     * Returns a goal as the user has to type it: with the plugin's coordinates, unless the POM declares the plugin.
     */
    final String goal(String name) {
        boolean declared = project.getPlugin(execution.getPlugin().getKey()) != null;
        String coordinates = execution.getPlugin().getKey() + ":" + execution.getVersion();
        String plugin = declared ? "heddle" : coordinates;
        return plugin + ":" + name;
    }

    final String goalName() {
        return execution.getGoal();
    }

    /** Returns the number of modules in which this goal runs. */
    final long modulesWithGoal() {
        return modules().stream().filter(module -> calledDirectly() || isBound(module, execution.getGoal())).count();
    }

    /** Returns true if a module's POM declares an execution for the given Heddle goal. */
    final boolean isBound(MavenProject module, String goal) {
        Plugin plugin = module.getPlugin(execution.getPlugin().getKey());
        return plugin != null && plugin.getExecutions().stream().anyMatch(bound -> bound.getGoals().contains(goal));
    }

    final MavenSession session() {
        return session;
    }

    final List<MavenProject> modules() {
        return session.getProjects();
    }

    final MavenProject project() {
        return project;
    }

    final Path base() {
        return project.getBasedir().toPath();
    }

    /** Relativizes a path that is inside the project. */
    final Path relative(Path path) {
        Path absolute = base().resolve(path);
        return absolute.startsWith(base()) ? base().relativize(absolute) : absolute;
    }

    final Path out() {
        return relative(out.toPath());
    }

    final Path reports() {
        return reports.toPath();
    }

    final Path regressions() {
        return relative(values.get(Settings.REGRESSIONS));
    }

    /**
     * Deletes a goal's summaries for a module and for the whole build. Saved schedules are in subdirectories, which are
     * kept. A replay keeps the summaries too.
     */
    final void deleteSummaries(String goal, MavenProject module) throws IOException {
        if (values.has(Settings.SCHEDULE)) {
            return;
        }
        OutputFiles.deleteSummaries(summaryDirectory(goal));
        Path runs = module.getBasedir().toPath().resolve(out());
        if (!Files.isDirectory(runs)) {
            return;
        }
        try (Stream<Path> directories = Files.list(runs)) {
            for (Path directory : directories.toList()) {
                if (directory.getFileName().toString().matches(goal + "(-\\d+)?")) {
                    OutputFiles.deleteSummaries(directory);
                }
            }
        }
    }

    final Path summaryDirectory(String goal) {
        return Path.of(session.getExecutionRootDirectory(), "target", "heddle", goal + "-summary");
    }

    /** {@linkplain RunFiles#claim Claims} the files of the named reports. */
    final void claimReports(List<String> names) {
        RunFiles.claim(reports(), new TreeSet<>(TestReport.fileNames(names)));
    }

    /** Writes a result's report, and logs it except for errors, which the caller throws. Returns the report. */
    final TestReport report(String name, RunResult result) throws IOException {
        List<TestReport.Case> cases = new ArrayList<>();
        if (result.isError()) {
            cases.add(new TestReport.Case(goalName(), 0, TestReport.Status.ERROR, result.verdict().reason(), ""));
        }
        for (TestCase one : result.cases()) {
            cases.add(one.inReport());
            String line = name + ", " + one.headline();
            switch (one.result().status().inReport()) {
                case PASSED -> getLog().info(line);
                case SKIPPED -> getLog().warn(line);
                case FAILED -> TextLayout.ofBuild().wrap(List.of(line)).forEach(getLog()::error);
                case ERROR -> {}
            }
            one.body().forEach(getLog()::info);
        }
        TestReport report = new TestReport(name, cases);
        report.write(reports());
        return report;
    }
}

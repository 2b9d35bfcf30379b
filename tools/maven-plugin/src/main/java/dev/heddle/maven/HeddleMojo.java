package dev.heddle.maven;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.probe.TestLaunch;
import dev.heddle.report.junit.TestReport;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.UsageException;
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

/** The base class for all goals. Holds the common parameters and runs Heddle's CLI. */
abstract class HeddleMojo extends AbstractMojo {
    /** The replay command, to which a file name is appended. */
    static final String REPLAY = "mvn heddle:replay -Dheddle.schedules=";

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
     * property such as <code>-Dheddle.executions=50</code> or its environment variable takes precedence.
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
        for (Setting<?> setting : Settings.all()) {
            if (warnsAboutOtherSettings() && given.has(setting) && setting.topic() != Setting.Topic.JVM
                    && !supportedSettings().contains(setting)) {
                getLog().warn(given.spelling(setting) + " has no effect on the goal " + goalName());
            }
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

    final SettingValues values() {
        return values;
    }

    abstract void run() throws IOException, MojoExecutionException, MojoFailureException;

    /** Called instead of {@link #run} if the user skipped the goal. */
    void skipped() throws IOException, MojoFailureException {}

    /** Runs a CLI command in a JVM with additional flags. Returns its JSON. */
    final ResultJson heddle(Options options, List<String> flags) throws IOException {
        return commandLine(flags).run(complete(options.add(List.of("--json"))));
    }

    /** Runs a CLI command that needs no classpath. Returns its JSON. */
    final ResultJson heddle(Options options) throws IOException {
        return commandLine(CommandLine.SHORT_RUN).run(options.add(List.of("--json")).list());
    }

    /** Runs a CLI command in a JVM configured like the build's test JVM, with additional flags. Returns its JSON. */
    final ResultJson heddle(Options options, TestLaunch launch, List<String> more) throws IOException {
        List<String> flags = Stream.concat(launch.flags().stream(), more.stream()).toList();
        CommandLine.Host host =
                new CommandLine.Host(Path.of(launch.javaHome()), Path.of(launch.directory()), launch.environment());
        return commandLine(flags, host).run(options.add(List.of("--json")).list());
    }

    /** Runs a CLI command in the terminal. Returns its exit code. */
    final int show(Options options) throws IOException {
        return commandLine(List.of()).show(complete(options));
    }

    private CommandLine commandLine(List<String> ofGoal) {
        return commandLine(ofGoal, CommandLine.Host.ofMaven(base()));
    }

    private CommandLine commandLine(List<String> ofGoal, CommandLine.Host host) {
        List<Path> own = pluginArtifacts.stream().map(artifact -> artifact.getFile().toPath()).toList();
        List<String> flags = new ArrayList<>(ofGoal);
        flags.addAll(jvmArguments == null ? List.of() : jvmArguments);
        Settings.about(Setting.Topic.JVM).stream().filter(values::has)
                .forEach(setting -> flags.add("-D" + setting.property() + "=" + values.text(setting)));
        return new CommandLine(own, flags, host, getLog()::info);
    }

    private List<String> complete(Options options) {
        List<String> existing = testClassPath.stream().filter(entry -> Files.exists(Path.of(entry))).toList();
        List<String> arguments = options.putAll("--classpath", existing).list();
        getLog().debug("heddle " + String.join(" ", arguments));
        return arguments;
    }

    /** Fails the goal with the given errors, if any. */
    final void requireNoErrors(List<String> errors) throws MojoExecutionException {
        if (!errors.isEmpty()) {
            Path tests = Path.of(project.getBuild().getTestOutputDirectory());
            String fix = Files.exists(tests) ? "" : "; " + relative(tests) + " does not exist: compile the tests first,"
                    + " as in mvn test-compile heddle:" + execution.getGoal();
            throw new MojoExecutionException(String.join(System.lineSeparator(), errors) + fix);
        }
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
     * Returns this goal as the user has to type it: with the plugin's coordinates, unless the POM declares the plugin.
     */
    final String goal() {
        boolean declared = project.getPlugin(execution.getPlugin().getKey()) != null;
        return (declared ? "heddle" : execution.getPlugin().getKey() + ":" + execution.getVersion()) + ":"
                + execution.getGoal();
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
        try (Stream<Path> directories = Files.isDirectory(runs) ? Files.list(runs) : Stream.of()) {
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

    /** Deletes the named reports left by an earlier run. */
    final void deleteReports(List<String> names) throws IOException {
        OutputFiles.deleteEarlier(reports(), TestReport.fileNames(names)::contains);
    }

    /** Writes a report, and logs it except for errors, which the caller throws. Returns the report. */
    final TestReport report(String name, List<TestReport.Case> cases) throws IOException {
        TestReport report = new TestReport(name, cases);
        report.write(reports());
        for (TestReport.Case c : report.cases()) {
            String line = report.name() + ", " + c.name() + ": " + (c.message().isEmpty() ? "passed" : c.message());
            switch (c.status()) {
                case PASSED -> getLog().info(line);
                case SKIPPED -> getLog().warn(line);
                case FAILED -> TextLayout.ofBuild().wrap(List.of(line)).forEach(getLog()::error);
                case ERROR -> {}
            }
            TextLayout.wrapResult(c.text().lines().map(l -> l.isEmpty() ? l : "  " + l).toList())
                    .forEach(getLog()::info);
        }
        return report;
    }
}

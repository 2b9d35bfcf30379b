package dev.heddle.maven;

import dev.heddle.jvm.agent.AgentJar;
import dev.heddle.probe.Probe;
import dev.heddle.probe.TestLaunch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutor;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.PluginParameterExpressionEvaluator;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.component.configurator.expression.ExpressionEvaluationException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * One execution of a plugin that runs the project's tests, such as Surefire. Heddle lets the plugin start its JVM with
 * the {@link Probe}, to learn which tests it runs and how.
 *
 * @param version the plugin version to query
 * @param id the execution id in the POM
 */
record TestRunner(Plugin plugin, String version, String goal, String id) {
    static final Map<String, String> UNIT_TESTS = Map.of(
            "org.apache.maven.plugins:maven-surefire-plugin", "test", "org.scalatest:scalatest-maven-plugin", "test");
    static final Map<String, String> INTEGRATION_TESTS =
            Map.of("org.apache.maven.plugins:maven-failsafe-plugin", "integration-test");

    /** The first version of Surefire and Failsafe that supports JUnit 5, and the version that replaces older ones. */
    private static final ComparableVersion KNOWS_JUNIT_5 = new ComparableVersion("2.22.0");
    private static final String RECENT_SUREFIRE = "3.5.4";

    /** The option is quoted if its path contains a space. */
    private static final Pattern JACOCO_AGENT =
            Pattern.compile("\"-javaagent:[^\"]*org\\.jacoco\\.agent[^\"]*\"|-javaagent:\\S*org\\.jacoco\\.agent\\S*");

    /** Settings for a single JVM that runs no tests. Each plugin receives only the settings it supports. */
    private static final Map<String, String> FOR_PROBE = Map.of(
            "forkCount", "1", "reuseForks", "true", "forkMode", "once", "useModulePath", "false",
            "failIfNoTests", "false", "failIfNoSpecifiedTests", "false", "printSummary", "false",
            "disableXmlReport", "true", "testFailureIgnore", "false");

    /** The parameters that name the plugin's own result files, which must not be modified. */
    private static final List<String> RESULT_FILES = List.of("reportsDirectory", "summaryFile");

    /** @param goals the goals that run tests, by plugin key */
    static List<TestRunner> of(MavenProject project, Map<String, String> goals) {
        List<TestRunner> runners = new ArrayList<>();
        for (Plugin plugin : project.getBuildPlugins()) {
            String goal = goals.get(plugin.getKey());
            plugin.getExecutions().stream()
                    .filter(execution -> execution.getGoals().contains(goal) && isBound(execution.getPhase()))
                    .forEach(execution -> runners.add(
                            new TestRunner(plugin, version(plugin, project), goal, execution.getId())));
        }
        return runners;
    }

    /**
     * Returns a recent version if the project's Surefire would not recognize the tests, as with the Maven 3.8 default.
     */
    private static String version(Plugin plugin, MavenProject project) {
        Set<String> libraries = libraries(project);
        // A recent Surefire would skip any tests that do not run on the JUnit Platform.
        boolean hasPlainJunit4 = libraries.contains("junit") && !libraries.contains("junit-vintage-engine");
        boolean allOnPlatform =
                libraries.contains("junit-jupiter-api") && !libraries.contains("testng") && !hasPlainJunit4;
        return allOnPlatform && lacksPlatform(plugin) ? RECENT_SUREFIRE : plugin.getVersion();
    }

    /**
     * Returns this runner with a Surefire version that supports JUnit 5, if the project uses JUnit 5 with an older
     * version. Such a project also has JUnit 4, possibly just as a dependency of a library such as Testcontainers.
     */
    Optional<TestRunner> forJunit5(MavenProject project) {
        boolean missesTests = !version.equals(RECENT_SUREFIRE) && lacksPlatform(plugin)
                && libraries(project).contains("junit-jupiter-api");
        return missesTests ? Optional.of(new TestRunner(plugin, RECENT_SUREFIRE, goal, id)) : Optional.empty();
    }

    /** Returns true for an old Surefire without a framework. It creates each class that {@code -Dtest} selects. */
    boolean createsSelectedClasses(MavenProject project) {
        Set<String> libraries = libraries(project);
        return lacksPlatform(plugin)
                && Stream.of("junit", "junit-jupiter-api", "testng").noneMatch(libraries::contains);
    }

    private static Set<String> libraries(MavenProject project) {
        return project.getArtifacts().stream().map(Artifact::getArtifactId).collect(Collectors.toSet());
    }

    /** Returns true for an old Surefire version that has no JUnit 5 provider as a plugin dependency. */
    private static boolean lacksPlatform(Plugin plugin) {
        return plugin.getGroupId().equals("org.apache.maven.plugins")
                && new ComparableVersion(plugin.getVersion()).compareTo(KNOWS_JUNIT_5) < 0
                && plugin.getDependencies().isEmpty();
    }

    /** Returns false if the phase is a value commonly used to disable an execution. */
    private static boolean isBound(String phase) {
        return phase == null || !List.of("", "none", "never").contains(phase);
    }

    String name() {
        if (version.equals(plugin.getVersion())) {
            return plugin.getArtifactId() + " (" + id + ")";
        }
        return plugin.getArtifactId() + " (" + id + "; version " + version + ", because " + plugin.getVersion()
                + " does not support JUnit 5)";
    }

    /**
     * Runs the plugin with the probe.
     *
     * @param directory an empty directory for temporary files
     * @return empty if the plugin runs no tests
     */
    Optional<TestLaunch> probe(MavenSession session, LifecycleExecutor lifecycle, BuildPluginManager plugins,
            Path directory)
            throws IOException, MojoExecutionException {
        Path result = directory.resolve("launch");
        String agent = AgentJar.flag(directory.resolve("probe.jar"), Probe.class) + "=" + result;
        try {
            MojoExecution execution = lifecycle.calculateExecutionPlan(
                    session, plugin.getKey() + ":" + version + ":" + goal + "@" + id).getMojoExecutions()
                    .get(0);
            FOR_PROBE.forEach((name, value) -> configure(execution, name, value));
            RESULT_FILES.forEach(name -> configure(execution, name, directory.resolve(name).toString()));
            silence(execution);
            String options = withoutJacoco(argLine(session, execution));
            configure(execution, "argLine", (options + " \"" + agent + "\"").strip());
            plugins.executeMojo(session, execution);
        } catch (Exception e) {
            throw new MojoExecutionException(name() + " could not list its tests: "
                    + Objects.toString(e.getMessage(), "").lines().filter(line -> !line.startsWith("\tat "))
                            .collect(Collectors.joining(System.lineSeparator()))
                    + "; check that the tests run without Heddle, and on Java 25",
                    e);
        }
        return Files.exists(result) ? Optional.of(TestLaunch.read(result)) : Optional.empty();
    }

    /** Keeps Surefire 3 from printing two lines for each class. */
    private static void silence(MojoExecution execution) {
        String reporter = "statelessTestsetInfoReporter";
        configure(execution, reporter, null);
        Xpp3Dom settings = execution.getConfiguration().getChild(reporter);
        if (settings != null) {
            child(settings, "disable").setValue("true");
        }
    }

    private static String argLine(MavenSession session, MojoExecution execution) throws ExpressionEvaluationException {
        Xpp3Dom given = execution.getConfiguration().getChild("argLine");
        if (given == null || given.getValue() == null) {
            return "";
        }
        Object evaluated = new PluginParameterExpressionEvaluator(session, execution).evaluate(given.getValue());
        return Objects.toString(evaluated, "");
    }

    /** Removes JaCoCo's agent from JVM options. An old one prints a stack trace for each class of the probe. */
    static String withoutJacoco(String options) {
        return JACOCO_AGENT.matcher(options).replaceAll("");
    }

    private static void configure(MojoExecution execution, String name, String value) {
        if (execution.getMojoDescriptor().getParameterMap().containsKey(name)) {
            child(execution.getConfiguration(), name).setValue(value);
        }
    }

    private static Xpp3Dom child(Xpp3Dom parent, String name) {
        if (parent.getChild(name) == null) {
            parent.addChild(new Xpp3Dom(name));
        }
        return parent.getChild(name);
    }
}

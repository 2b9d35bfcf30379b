package dev.heddle.maven;

import dev.heddle.report.junit.TestReport;
import dev.heddle.report.junit.TestReport.Case;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Searches for violations in random executions of scenarios. Violations are saved, minimized and reported. They fail
 * the build, so this goal runs after the integration tests have cleaned up.
 */
@Mojo(name = "fuzz", defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class FuzzMojo extends HeddleMojo {
    private static final long MOST_EXECUTIONS_OF_SHORT_RUN = 1_000;

    /** The class names of the scenarios, each fuzzed with the same options. */
    @Parameter(property = "heddle.scenarios")
    private List<String> scenarios;

    @Override
    List<Setting<?>> supportedSettings() {
        return Settings.ofFuzz();
    }

    @Override
    void run() throws IOException, MojoExecutionException, MojoFailureException {
        if (scenarios == null || scenarios.isEmpty()) {
            throw new MojoExecutionException("no scenario is configured; set the class with <scenarios><scenario>"
                    + "com.example.MyScenario</scenario></scenarios> in the plugin's configuration, or with"
                    + " -Dheddle.scenarios=com.example.MyScenario");
        }
        deleteReports(scenarios);
        List<TestReport> reports = new ArrayList<>();
        for (String scenario : scenarios) {
            reports.add(report(scenario, List.of(fuzz(scenario))));
        }
        requireAllPassed(reports);
    }

    private Case fuzz(String scenario) throws IOException {
        SearchSettings search = SearchSettings.inBuild(values().with(Settings.REGRESSIONS, regressions()));
        Options options = new Options("fuzz", scenario, "--as-test").put("--out", out())
                .add(search.values().arguments(supportedSettings()));
        String name = search.caseName();
        getLog().info("running " + scenario + ", " + name);
        return heddle(options, isShort(search.values()) ? CommandLine.SHORT_RUN : List.of()).testCase(name);
    }

    /**
     * Returns true if a search is likely to take only seconds. Clusters and HTTP servers have much longer executions.
     */
    private boolean isShort(SettingValues search) {
        return search.limit(Settings.EXECUTIONS) <= MOST_EXECUTIONS_OF_SHORT_RUN && project().getArtifacts().stream()
                .noneMatch(artifact -> artifact.getArtifactId().matches("(akka|pekko)-(remote|http-core)_.*"));
    }
}

package dev.heddle.maven;

import dev.heddle.report.junit.TestReport;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.settings.SearchSettings;
import dev.heddle.runner.settings.Setting;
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
 * Replays the regression schedules of scenarios, and searches for violations. These are saved, minimized and reported.
 * They fail the build, so this goal runs after the integration tests have cleaned up.
 */
@Mojo(name = "fuzz", defaultPhase = LifecyclePhase.VERIFY,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class FuzzMojo extends HeddleMojo {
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
        claimReports(scenarios);
        List<TestReport> reports = new ArrayList<>();
        for (String scenario : scenarios) {
            reports.add(report(scenario, fuzz(scenario.strip())));
        }
        requireAllPassed(reports);
    }

    private RunResult fuzz(String scenario) throws IOException {
        SearchSettings search = SearchSettings.inBuild(values());
        RunTask.Regressions regressions = ReplayMojo.hasReplayed(project(), regressions()) ? RunTask.Regressions.SKIP
                : RunTask.Regressions.REPLAY;
        getLog().info("running " + scenario + ", " + search.caseName());
        return run(new RunTask.Fuzz(scenario, regressions), search.values());
    }
}

package dev.heddle.maven;

import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.schedule.RegressionSchedules;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;

/** Replays each regression schedule before other tests run. Fails the build if a property is violated. */
@Mojo(name = "replay", defaultPhase = LifecyclePhase.PROCESS_TEST_CLASSES,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class ReplayMojo extends HeddleMojo {
    private static final String REPORT = "heddle.replay";
    private static final String PASSED_DIRECTORY_KEY = ReplayMojo.class.getName();

    /** The schedules to replay instead of the regression schedules. */
    @Parameter(property = "heddle.schedules")
    private List<String> schedules;

    @Override
    List<Setting<?>> supportedSettings() {
        return List.of(Settings.REGRESSIONS, Settings.REWRITE);
    }

    @Override
    void run() throws IOException, MojoExecutionException, MojoFailureException {
        claimReports(List.of(REPORT));
        boolean all = schedules == null || schedules.isEmpty();
        List<Path> files = all ? regressionSchedules() : schedules.stream().map(Path::of).toList();
        if (files.isEmpty() && calledDirectly() && modules().size() == 1) {
            throw new MojoFailureException("nothing was replayed, because there are no schedules in " + regressions()
                    + "; copy one there, or specify one with -Dheddle.schedules=FILE");
        }
        if (files.isEmpty()) {
            getLog().info("there are no schedules in " + regressions());
            return;
        }
        RunResult result = run(new RunTask.Schedules(files), values());
        requireAllPassed(List.of(report(REPORT, result)));
        if (all) {
            // The fuzz goal then need not replay them again.
            project().setContextValue(PASSED_DIRECTORY_KEY, regressions());
        }
    }

    /** Returns true if all schedules in a directory have passed earlier in a module's build. */
    static boolean hasReplayed(MavenProject module, Path regressions) {
        return regressions.equals(module.getContextValue(PASSED_DIRECTORY_KEY));
    }

    private List<Path> regressionSchedules() {
        return new RegressionSchedules(base().resolve(regressions()), target -> true).schedules().stream()
                .map(this::relative).toList();
    }
}

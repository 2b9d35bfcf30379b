package dev.heddle.maven;

import dev.heddle.report.junit.TestReport.Case;
import dev.heddle.report.junit.TestReport.Status;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Replays each regression schedule before other tests run. Fails the build if an invariant is violated. */
@Mojo(name = "replay", defaultPhase = LifecyclePhase.PROCESS_TEST_CLASSES,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class ReplayMojo extends HeddleMojo {
    private static final String REPORT = "heddle.replay";

    /** The schedules to replay instead of the regression schedules. */
    @Parameter(property = "heddle.schedules")
    private List<String> schedules;

    /**
     * The base directory of the schedules. Each report is named after its schedule's path relative to this directory.
     */
    private Path directory;

    @Override
    List<Setting<?>> supportedSettings() {
        return List.of(Settings.REGRESSIONS);
    }

    @Override
    void run() throws IOException, MojoExecutionException, MojoFailureException {
        deleteReports(List.of(REPORT));
        List<String> files = schedules == null || schedules.isEmpty() ? regressionSchedules() : schedules;
        if (files.isEmpty() && calledDirectly() && modules().size() == 1) {
            throw new MojoFailureException("nothing was replayed, because there are no schedules in " + regressions()
                    + "; copy one there, or specify one with -Dheddle.schedules=FILE");
        } else if (files.isEmpty()) {
            getLog().info("there are no schedules in " + regressions());
            return;
        }
        directory = directoryOfAll(base().resolve(regressions()), files.stream().map(base()::resolve).toList());
        List<Case> cases = new ArrayList<>();
        for (ResultJson result : replay(files)) {
            Case judged = result.testCase(result.text("schedule"));
            cases.add(judged.status() == Status.FAILED ? withPage(judged) : judged);
        }
        requireAllPassed(List.of(report(REPORT, cases)));
    }

    /** Returns the regression schedules, sorted by path. */
    private List<String> regressionSchedules() throws IOException {
        Path regressions = base().resolve(regressions());
        try (Stream<Path> files = Files.isDirectory(regressions) ? Files.walk(regressions) : Stream.empty()) {
            return files.sorted().map(file -> relative(file).toString()).filter(f -> f.endsWith(".schedule")).toList();
        }
    }

    /** Writes the report page for a failed case, if its schedule can be replayed exactly. */
    private Case withPage(Case failed) throws IOException {
        Path page = out().resolve(directory.relativize(normal(base().resolve(failed.name()))) + ".html");
        Files.createDirectories(base().resolve(page).getParent());
        Files.deleteIfExists(base().resolve(page));
        try {
            heddle(new Options("report", failed.name()).put("--output", page), CommandLine.SHORT_RUN);
        } catch (IOException e) {
            getLog().warn("cannot write the report page for " + failed.name() + ": " + e.getMessage());
        }
        return Files.exists(base().resolve(page)) ? failed.shownIn(page) : failed;
    }

    /**
     * Returns the regression schedule directory if it contains all schedules, otherwise their lowest common directory.
     */
    static Path directoryOfAll(Path regressions, List<Path> schedules) {
        List<Path> files = schedules.stream().map(ReplayMojo::normal).toList();
        Path directory = normal(regressions);
        if (!holds(directory, files)) {
            directory = files.get(0).getParent();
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

    private List<ResultJson> replay(List<String> files) throws IOException, MojoExecutionException {
        ResultJson json = heddle(new Options("replay", "--as-test").add(files), CommandLine.SHORT_RUN);
        List<ResultJson> all = json.objects("schedules");
        if (all.isEmpty()) {
            requireNoErrors(List.of(json.text("message")));
        }
        return all;
    }
}

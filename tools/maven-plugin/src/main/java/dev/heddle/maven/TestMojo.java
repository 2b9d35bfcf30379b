package dev.heddle.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Runs the project's existing tests in many orders, and fails the build if one is flaky. Compiles the tests first, and
 * follows Surefire's configuration, so it needs no change to the POM.
 */
@Mojo(name = "test", defaultPhase = LifecyclePhase.TEST, requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_TEST_CLASSES)
final class TestMojo extends HeddleMojo {
    /** The exit codes of the command line that are no errors. */
    private static final int PASSED = 0;
    private static final int USAGE = 2;
    private static final int FAILED = 10;
    private static final int REJECTED = 13;

    /** The tests to run, separated by commas, as for Surefire: <code>RoomsTest#reopens,*Spec</code>. */
    @Parameter(property = "test")
    private String test;

    /** The number of orders for each test (default: 100). With 1, the order is always the same. */
    @Parameter(property = "heddle.executions")
    private String executions;

    /** The seed of all random choices (default: 1). */
    @Parameter(property = "heddle.seed")
    private String seed;

    /** The time at which the clock begins, such as <code>2028-02-29</code> or <code>2028-02-29T23:59:30Z</code>. */
    @Parameter(property = "heddle.beginsAt")
    private String beginsAt;

    /** The number of workers (default: all cores). */
    @Parameter(property = "heddle.jobs")
    private String jobs;

    /** A saved order to replay and explain, instead of a search. */
    @Parameter(property = "heddle.schedule")
    private String schedule;

    @Override
    void run() throws IOException, MojoExecutionException, MojoFailureException {
        SurefireSettings surefire = SurefireSettings.of(project());
        List<String> scanned = surefire.scanned();
        if (scanned.isEmpty() || schedule != null && !isOfThisModule(Path.of(schedule))) {
            getLog().info(scanned.isEmpty() ? "there are no tests" : "the schedule belongs to another module");
            requireSomeCheck(CheckedModules.End.UNCHECKED);
            return;
        }
        // A wildcard may match nothing, which is right for a test that another module has.
        List<String> selected = test == null ? surefire.includes() : Stream.of(test.split("\\s*,\\s*"))
                .map(name -> modules().size() > 1 ? "*." + name : name).toList();
        Options options = new Options("test").add(selected)
                .add(test == null || modules().size() > 1 ? List.of("--if-any") : List.of())
                .putAll("--exclude", test == null ? surefire.excludes() : List.of()).putAll("--scan", scanned)
                .put("--executions", executions).put("--seed", seed).put("--jobs", jobs).put("--schedule", schedule)
                .put("--begins-at", schedule == null ? beginsAt : null).put("--corpus", corpus())
                .put("--reports", reports())
                .put("--out", (modules().size() > 1 ? base().resolve(out()) : out()).resolve("test"));
        List<String> flags = new ArrayList<>(surefire.flags());
        flags.add("-Dheddle.replay=mvn " + goal() + " -Dheddle.schedule=");
        conclude(heddle(options, flags));
    }

    /** Returns true if a schedule is in this module. A file in no module counts for all, so that it is reported. */
    private boolean isOfThisModule(Path file) {
        return modules().stream().map(module -> module.getBasedir().toPath())
                .filter(folder -> folder.resolve(file).startsWith(folder) && Files.exists(folder.resolve(file)))
                .max(Comparator.comparingInt(Path::getNameCount)).map(base()::equals).orElse(true);
    }

    private void conclude(ResultJson result) throws MojoExecutionException, MojoFailureException {
        for (ResultJson verdict : result.objects("tests")) {
            if (!verdict.text("message").isEmpty()) {
                String line = verdict.text("outcome") + ": " + verdict.text("name") + " " + verdict.text("message");
                Consumer<String> log = verdict.text("outcome").equals("rejected") ? getLog()::warn : getLog()::error;
                log.accept(line);
                verdict.texts("details").forEach(detail -> getLog().info("  " + detail));
            }
        }
        int exit = (int) result.number("exit");
        List<String> outcomes = result.objects("tests").stream().map(verdict -> verdict.text("outcome")).toList();
        boolean allSkipped = exit == USAGE && !outcomes.isEmpty();
        if (exit == FAILED) {
            throw new MojoFailureException(result.text("message") + "; see above, and " + result.text("report"));
        } else if (exit != PASSED && exit != REJECTED && !allSkipped) {
            throw new MojoExecutionException(result.text("message"));
        }
        getLog().info(String.format(Locale.ROOT, "%s (%.0f s)", result.text("message"), result.number("seconds")));
        requireSomeCheck(outcomes.contains("passed") ? CheckedModules.End.CHECKED : CheckedModules.End.UNCHECKED);
    }

    @Override
    void skipped() throws MojoFailureException {
        requireSomeCheck(CheckedModules.End.SKIPPED);
    }

    /** Fails the last module of a build in which no module has checked a test. */
    private void requireSomeCheck(CheckedModules.End end) throws MojoFailureException {
        if (CheckedModules.of(session()).noneAfter(project().getId(), end, modulesWithGoal())) {
            throw new MojoFailureException("no test was checked: all were rejected or skipped, or there are none; see"
                    + " above, or leave the goal out with -Dheddle.skip");
        }
    }
}

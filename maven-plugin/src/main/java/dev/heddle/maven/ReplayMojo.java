package dev.heddle.maven;

import dev.heddle.maven.TestReport.Case;
import dev.heddle.maven.TestReport.Status;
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

/**
 * Replays each schedule of the corpus before other tests run. Fails the build if an invariant is violated.
 *
 * <p>A schedule with a violation often cannot be followed exactly once its bug is fixed. It is then replayed without
 * the missing events.
 */
@Mojo(name = "replay", defaultPhase = LifecyclePhase.PROCESS_TEST_CLASSES,
        requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class ReplayMojo extends HeddleMojo {
    /** The schedules to replay instead of the corpus. */
    @Parameter(property = "heddle.schedules")
    private List<String> schedules;

    /** The folder against which schedules are relativized to name their traces and pages. */
    private Path folder;

    @Override
    void run() throws IOException, MojoExecutionException, MojoFailureException {
        List<String> files = schedules == null || schedules.isEmpty() ? corpusSchedules() : schedules;
        if (files.isEmpty()) {
            getLog().info("there are no schedules in " + corpus());
            return;
        }
        folder = folderOfAll(base().resolve(corpus()), files.stream().map(base()::resolve).toList());
        List<Case> cases = new ArrayList<>();
        for (ResultJson strict : replay(files, false)) {
            String file = strict.text("schedule");
            boolean lenient = strict.has("divergence") && strict.has("expected");
            ResultJson last = lenient ? replay(List.of(file), true).get(0) : strict;
            cases.add(judge(strict, last, last.has("violation") ? details(file, lenient) : ""));
        }
        TestReport report = new TestReport("heddle.replay", cases);
        List<String> violations = report(report);
        requireNoErrors(report.errors());
        requireNoViolations(violations);
    }

    /** Returns the schedules of the corpus, sorted by path. */
    private List<String> corpusSchedules() throws IOException {
        Path corpus = base().resolve(corpus());
        try (Stream<Path> files = Files.isDirectory(corpus) ? Files.walk(corpus) : Stream.empty()) {
            return files.sorted().map(file -> relative(file).toString()).filter(f -> f.endsWith(".schedule")).toList();
        }
    }

    /** Returns the details of a schedule. Also writes its trace and its page. */
    private String details(String file, boolean lenient) throws IOException {
        Path name = folder.relativize(normal(base().resolve(file)));
        Path trace = out().resolve(name + ".trace");
        Path page = out().resolve(name + ".html");
        Files.createDirectories(base().resolve(page).getParent());
        Files.deleteIfExists(base().resolve(page));
        heddle(replayOptions(List.of(file), lenient).put("--trace", trace));
        if (!lenient) {
            writePage(page, file);
        }
        List<String> lines = new ArrayList<>(traceLines(trace));
        lines.addAll(replayHints(file, page));
        return String.join("\n", lines);
    }

    /** Writes the page, if possible. */
    private void writePage(Path page, String file) {
        try {
            heddle(new Options("report", file).put("--output", page));
        } catch (IOException e) {
            getLog().warn("cannot write a page about " + file + ": " + e.getMessage());
        }
    }

    /** Returns the corpus if it contains all schedules, otherwise their lowest common folder. */
    static Path folderOfAll(Path corpus, List<Path> schedules) {
        List<Path> files = schedules.stream().map(ReplayMojo::normal).toList();
        Path folder = normal(corpus);
        if (!holds(folder, files)) {
            folder = files.get(0).getParent();
        }
        while (folder.getParent() != null && !holds(folder, files)) {
            folder = folder.getParent();
        }
        return folder;
    }

    private static boolean holds(Path folder, List<Path> files) {
        return files.stream().allMatch(file -> file.startsWith(folder));
    }

    private static Path normal(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static Options replayOptions(List<String> files, boolean lenient) {
        return (lenient ? new Options("replay", "--lenient") : new Options("replay")).add(files);
    }

    private List<ResultJson> replay(List<String> files, boolean lenient) throws IOException, MojoExecutionException {
        ResultJson json = heddle(replayOptions(files, lenient));
        List<ResultJson> all = json.objects("schedules");
        if (all.isEmpty()) {
            requireNoErrors(List.of(json.text("message")));
        }
        return all;
    }

    /**
     * Returns the test case of a schedule.
     *
     * @param last the lenient replay if there was one, otherwise the strict replay
     * @param details the explanation of the violation, if one occurred
     */
    static Case judge(ResultJson strict, ResultJson last, String details) {
        String file = strict.text("schedule");
        // A replay that differs only from the recorded hashes has no diverging event.
        boolean atEvent = strict.has("divergence");
        ResultJson divergence = strict.object("divergence");
        String difference = atEvent ? "it diverges at event " + divergence.text("event") : strict.text("message");
        String expected = atEvent ? "expected: " + divergence.text("expectedEvent") + "\n" : "";
        if (last.has("violation")) {
            return new Case(file, 0, Status.FAILED,
                    last.object("violation").text("headline") + (atEvent ? ", though " + difference : ""), details);
        } else if (last.has("rejected")) {
            return new Case(file, 0, Status.FAILED, last.text("message"), ResultText.rejected(last.object("rejected")));
        } else if (!List.of("passed", "not-reproduced", "diverged").contains(last.text("outcome"))) {
            return new Case(file, 0, Status.ERROR, last.text("message"), "");
        } else if (!strict.text("outcome").equals("diverged")) {
            return new Case(file, 0, Status.PASSED, "", "");
        } else if (!strict.has("expected")) {
            return new Case(file, 0, Status.FAILED, strict.text("message"),
                    expected + "if the new behavior is intended, record the schedule again or remove it");
        }
        return new Case(file, 0, Status.SKIPPED, "shows no violation, but no longer replays exactly: " + difference,
                expected + "This is normal after the bug was fixed. If messages have changed, record the schedule"
                        + " again by fuzzing with the bug, or remove the file.");
    }
}

package dev.heddle.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Minimizes a schedule. */
@Mojo(name = "minimize", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
final class MinimizeMojo extends HeddleMojo {
    /** The schedule to minimize. */
    @Parameter(property = "heddle.schedule", required = true)
    private String schedule;

    /** The time limit (default: no limit). */
    @Parameter(property = "heddle.time")
    private String time;

    /** The number of workers (default: all cores). It does not change the result. */
    @Parameter(property = "heddle.jobs")
    private String jobs;

    @Override
    void run() throws IOException, MojoExecutionException {
        Options options = new Options("minimize", schedule).put("--time", time).put("--jobs", jobs).put("--out", out());
        ResultJson json = heddle(options, List.of());
        ResultJson minimized = json.object("minimized");
        if (minimized.text("schedule").isEmpty()) {
            requireNoErrors(List.of(json.text("message")));
        }
        Path file = Path.of(minimized.text("schedule"));
        getLog().info("minimized to " + minimized.text("length")
                + (minimized.text("oneMinimal").equals("true") ? ", 1-minimal" : "") + ": " + file);
        if (json.has("message")) {
            getLog().warn(json.text("message"));
        }
        Path trace = base().resolve(file).resolveSibling("minimized.trace");
        if (Files.exists(trace)) {
            // The schedule's header ends at the first empty line.
            Files.readString(trace).lines().dropWhile(line -> !line.isEmpty()).forEach(getLog()::info);
        }
    }
}

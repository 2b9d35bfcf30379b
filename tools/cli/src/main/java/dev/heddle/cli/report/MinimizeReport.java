package dev.heddle.cli.report;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.minimizer.Minimized;
import dev.heddle.report.json.Json;
import dev.heddle.runner.minimize.MinimizedFailure;
import dev.heddle.runner.minimize.MinimizedFailure.Other;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The minimization result as JSON and as text. */
public record MinimizeReport(MinimizedFailure result) {
    /** Returns the error message, or null. */
    public String message() {
        if (result.refusal() != null) {
            return result.refusal().message();
        }
        return switch (result.verification().status()) {
            case NONE, CONFIRMED -> null;
            case DIVERGED -> "a strict replay of the minimized schedule in a fresh JVM did not reproduce the violation";
            case UNSUPPORTED ->
                "in a strict replay of the minimized schedule in a fresh JVM, the target performed an"
                        + " operation that cannot be controlled";
        };
    }

    /** Returns the JSON member {@code rejected}, or null. */
    public Json rejection() {
        return result.refusal() != null
                ? JsonParts.rejected(result.refusal().uncontrolled())
                : JsonParts.rejected(result.verification());
    }

    /** Returns the JSON member {@code minimized}, or null if the schedule could not be minimized. */
    public Json json() {
        Minimized minimized = result.minimized();
        if (minimized == null) {
            return null;
        }
        return JsonParts.size(minimized.execution().schedule())
                .put("replays", minimized.replays())
                .put("seconds", Json.rounded(minimized.nanos() / 1e9))
                .put("oneMinimal", minimized.oneMinimal())
                .put("schedule", result.schedule())
                .put("verified", result.verification().confirmed())
                .put("ending", ending())
                .put("others", result.others().stream().map(Other::file).filter(Objects::nonNull).toList());
    }

    private String ending() {
        return switch (result.minimized().ending()) {
            case DONE -> "done";
            case TIME -> "time";
            case STEPS -> "steps";
            case STOPPED -> "interrupted";
        };
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (result.minimized() == null) {
            lines.add("not minimized: " + message()
                    + (result.schedule() == null ? "" : "; shortest so far: " + FuzzReport.text(result.schedule())));
            if (result.refusal().uncontrolled() != null) {
                result.refusal().uncontrolled().stack().forEach(line -> lines.add("  " + line));
            }
            return lines;
        }
        lines.add(headline());
        if (result.verification().failed()) {
            lines.add("  DOES NOT REPRODUCE: " + message() + ":");
            result.verification().output().lines().forEach(line -> lines.add("    " + line));
        }
        for (Other other : result.others()) {
            lines.add("  another violation occurred while minimizing (" + other.execution().violation().signature()
                    + "): "
                    + (other.file() == null ? "printed above" : FuzzReport.text(other.file())));
        }
        return lines;
    }

    /** Returns the files that the {@link #lines} may name. Some may be null. */
    public Stream<Path> paths() {
        return Stream.concat(Stream.of(result.schedule()), result.others().stream().map(Other::file));
    }

    private String headline() {
        Minimized minimized = result.minimized();
        Schedule start = minimized.start().schedule();
        Schedule small = minimized.execution().schedule();
        String nodes = small.header().nodes() == start.header().nodes()
                ? ""
                : ", " + small.header().nodes() + " of " + Quantity.of(start.header().nodes(), "node");
        return String.format(Locale.ROOT,
                "minimized to %s (from %,d)%s, %s in %.1f s%s%s%s",
                small.length(), start.events().size(), nodes,
                Quantity.of(minimized.replays(), "replay"), minimized.nanos() / 1e9, result.earlyEnd(),
                minimized.oneMinimal() ? ", 1-minimal" : "",
                Boolean.TRUE.equals(result.verification().confirmed())
                        ? ", reproduced in a fresh JVM"
                        : "");
    }
}

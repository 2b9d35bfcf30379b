package dev.heddle.cli.report;

import dev.heddle.harness.support.text.Quantity;
import dev.heddle.minimizer.Minimized;
import dev.heddle.report.json.Json;
import dev.heddle.runner.Verification;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.result.MinimizerSummary.Abandoned;
import dev.heddle.runner.result.MinimizerSummary.Reduced;
import dev.heddle.runner.result.SavedSchedule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** The minimization result as JSON and as text. */
public record MinimizeReport(MinimizerSummary result) {

    /** Returns the error message, or null. */
    public String message() {
        if (result instanceof Abandoned abandoned) {
            return abandoned.reason();
        }
        return switch (verification().status()) {
            case DIVERGED -> "a strict replay of the minimized schedule in a fresh JVM did not reproduce the violation";
            case UNSUPPORTED ->
                "in a strict replay of the minimized schedule in a fresh JVM, the target performed an"
                        + " operation that cannot be controlled";
            default -> null;
        };
    }

    private Verification verification() {
        return result instanceof Reduced small ? small.shortest().schedule().verification() : Verification.NONE;
    }

    /** Returns the JSON member {@code rejected}, or null. */
    public Json rejection() {
        return result instanceof Abandoned abandoned ? abandoned.cause().map(JsonParts::rejected).orElse(null)
                : JsonParts.rejected(verification());
    }

    /** Returns the JSON member {@code minimized}, or null if the schedule could not be minimized. */
    public Json json() {
        if (!(result instanceof Reduced small)) {
            return null;
        }
        SavedSchedule schedule = small.shortest().schedule();
        return JsonParts.size(schedule.size())
                .put("replays", small.effort().replays())
                .put("seconds", Json.rounded(small.effort().nanos() / 1e9))
                .put("oneMinimal", small.effort().oneMinimal())
                .put("schedule", schedule.file())
                .put("verified", verification().confirmed())
                .put("ending", ending(small.effort().ending()))
                .put("others", small.others().stream().flatMap(other -> other.schedule().file().stream()).toList());
    }

    private static String ending(Minimized.Ending ending) {
        return switch (ending) {
            case DONE -> "done";
            case TIME -> "time";
            case STEPS -> "steps";
            case STOPPED -> "interrupted";
        };
    }

    public List<String> lines() {
        return result instanceof Reduced small ? lines(small) : lines((Abandoned) result);
    }

    private static List<String> lines(Abandoned abandoned) {
        List<String> lines = new ArrayList<>();
        lines.add("not minimized: " + abandoned.reason()
                + abandoned.best().map(file -> "; shortest so far: " + file).orElse(""));
        abandoned.cause().ifPresent(cause -> cause.stack().forEach(line -> lines.add("  " + line)));
        return lines;
    }

    private List<String> lines(Reduced small) {
        List<String> lines = new ArrayList<>(List.of(headline(small)));
        if (verification().contradictsFailure()) {
            lines.add("  DOES NOT REPRODUCE: " + message() + ":");
            verification().output().lines().forEach(line -> lines.add("    " + line));
        }
        for (MinimizerSummary.Variant other : small.others()) {
            lines.add("  another violation occurred while minimizing (" + other.violation().signature() + "): "
                    + other.schedule().file().map(Path::toString).orElse("printed above"));
        }
        return lines;
    }

    private String headline(Reduced small) {
        SavedSchedule.Counts start = small.start();
        SavedSchedule.Counts end = small.shortest().schedule().size();
        MinimizerSummary.Effort effort = small.effort();
        StringJoiner headline = new StringJoiner(", ");
        headline.add(String.format(Locale.ROOT, "minimized to %s (from %,d)", end.length(), start.events()));
        if (end.nodes() != start.nodes()) {
            headline.add(end.nodes() + " of " + Quantity.of(start.nodes(), "node"));
        }
        headline.add(String.format(Locale.ROOT, "%s in %.1f s%s",
                Quantity.of(effort.replays(), "replay"), effort.nanos() / 1e9, effort.earlyEnd()));
        if (effort.oneMinimal()) {
            headline.add("1-minimal");
        }
        if (verification().isConfirmed()) {
            headline.add("reproduced in a fresh JVM");
        }
        return headline.toString();
    }
}

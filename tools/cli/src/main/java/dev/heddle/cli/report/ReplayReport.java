package dev.heddle.cli.report;

import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.report.json.Json;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.ReplaySummary;
import dev.heddle.runner.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The result of replaying one schedule, as JSON and as text.
 *
 * @param file the schedule's file, as the user named it
 */
public record ReplayReport(String file, CaseResult result) {
    private static final int MAX_SKIPPED_SHOWN = 12;
    private static final String CHANGED_CODE =
            "  if you have changed the code, --as-test shows whether the violation still occurs";

    public int exit() {
        return result.status().exit();
    }

    /** Returns true if the schedule is invalid, or its replay ended with an error. */
    public boolean isError() {
        return result.status() == Status.INVALID || result.status() == Status.INTERNAL_ERROR;
    }

    /** Returns a one-line summary. */
    public String message() {
        return result.unsupportedAction().map(Problem.Unsupported::what).orElse(result.message());
    }

    public List<String> explanation() {
        return result.replay().map(ReplaySummary::explanation).orElse(List.of());
    }

    public List<String> notCovered() {
        return result.replay().map(replay -> replay.caveats().notCovered()).orElse(List.of());
    }

    /** Returns the violation that occurred, if any. */
    public Optional<Json> violation() {
        return result.violation().map(JsonParts::violation);
    }

    /** Returns an object with the same keys in the same order for every result. */
    public Json json() {
        Optional<ReplaySummary> replay = result.replay();
        Optional<ReplaySummary.Progress> progress = replay.map(ReplaySummary::progress);
        List<ReplaySummary.Skipped> skipped = progress.map(ReplaySummary.Progress::skipped).orElse(List.of());
        return new Json()
                .put("schedule", file)
                .put("origin", replay.map(summary -> summary.origin().words()))
                .put("outcome", ExitCode.outcome(exit()))
                .put("exit", exit())
                .put("message", message())
                .put("expected", replay.map(ReplaySummary::expected).filter(signature -> !signature.isEmpty()))
                .put("violation", violation())
                .put("explanation", explanation())
                .put("details", Stream.concat(Stream.of(headline()), details(List.of()).stream()).toList())
                .put("divergence", progress.flatMap(ReplaySummary.Progress::stop).map(ReplayReport::json))
                .put("rejected", result.unsupportedAction().map(JsonParts::rejected))
                .put("deliveries", isError() ? null : progress.map(ReplaySummary.Progress::deliveries).orElse(0L))
                .put("skipped", isError() ? null : skipped.size())
                .put("skippedEvents", skipped.stream().map(ReplayReport::json).toList());
    }

    private static Json json(ReplaySummary.Stop stop) {
        return new DivergenceReport(stop.divergence()).json(stop.line());
    }

    private static Json json(ReplaySummary.Skipped skipped) {
        return new Json().put("event", skipped.event()).put("line", skipped.line()).put("text", skipped.text());
    }

    public String headline() {
        if (isError()) {
            return message();
        }
        return file + ": " + message() + result.replay().map(ReplayReport::figures).orElse("");
    }

    private static String figures(ReplaySummary replay) {
        ReplaySummary.Progress progress = replay.progress();
        if (progress.length().isEmpty()) {
            return "";
        }
        StringJoiner figures = new StringJoiner(", ", " (", ")").add(progress.length().get());
        if (!progress.skipped().isEmpty()) {
            figures.add(String.format(Locale.ROOT, "%,d skipped", progress.skipped().size()));
        }
        if (replay.origin() == ScheduleOrigin.EDITED) {
            figures.add("edited");
        }
        return figures.toString();
    }

    /** Returns the lines that follow the headline. */
    public List<String> details() {
        return details(explanation());
    }

    private List<String> details(List<String> explanation) {
        if (result.replay().isEmpty()) {
            return result.details();
        }
        ReplaySummary replay = result.replay().get();
        List<String> lines = new ArrayList<>(replay.otherServers());
        result.unsupportedAction().ifPresent(action -> lines.addAll(action.details()));
        if (result.status() == Status.DIVERGED) {
            lines.addAll(divergenceLines(replay.progress()));
        }
        lines.addAll(result.lines());
        lines.addAll(skippedLines(replay.progress().skipped()));
        explanation.stream().skip(1).forEach(lines::add);
        result.violation().ifPresent(violation -> {
            violation.defect().ifPresent(defect -> defect.lines().forEach(line -> lines.add("  " + line)));
            lines.addAll(replay.caveats().ofFailure());
        });
        return lines;
    }

    private static List<String> divergenceLines(ReplaySummary.Progress progress) {
        List<String> lines = new ArrayList<>();
        if (progress.stop().isPresent()) {
            lines.addAll(new DivergenceReport(progress.stop().get().divergence()).lines());
            lines.add(CHANGED_CODE);
            lines.add("  if the schedule was edited, that is the likely cause: an event cannot occur without the"
                    + " earlier events that trigger it");
            lines.add("    undo the edit, replace the event with a pending one, or skip impossible events with"
                    + " --lenient");
            lines.addAll(suspects("other possible causes"));
            return lines;
        }
        if (progress.runsAgree()) {
            lines.add(CHANGED_CODE);
        }
        lines.addAll(suspects("possible causes"));
        return lines;
    }

    private static List<String> suspects(String heading) {
        return List.of(
                "  " + heading + ":",
                "    the target's code, options or seeded bugs have changed since the recording",
                "    state that outlives an execution: an object that the scenario method created, a file",
                "    a machine-specific value: the locale, an environment variable",
                "  run 'audit' on this schedule to see the first difference");
    }

    private List<String> skippedLines(List<ReplaySummary.Skipped> skipped) {
        List<String> lines = new ArrayList<>();
        skipped.stream().limit(MAX_SKIPPED_SHOWN).forEach(
                event -> lines.add("  skipped " + file + ":" + event.line() + ": " + Shortened.line(event.text())));
        if (skipped.size() > MAX_SKIPPED_SHOWN) {
            lines.add("  \u2026 " + (skipped.size() - MAX_SKIPPED_SHOWN) + " more; --json lists them all");
        }
        return lines;
    }
}

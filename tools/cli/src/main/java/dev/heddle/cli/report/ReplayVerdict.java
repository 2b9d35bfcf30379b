package dev.heddle.cli.report;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.json.Json;
import dev.heddle.runner.Replay;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The result of replaying one schedule.
 *
 * @param exit the exit code
 * @param message a one-line summary
 */
public record ReplayVerdict(
        ScheduleFile source, Replay.Result result, int exit, String message, Explanation explanation)
        implements ReplayReport {
    private static final int MAX_SKIPPED_SHOWN = 12;
    private static final String CHANGED_CODE =
            "  if you have changed the code, --lenient shows whether the violation still occurs";

    /** Compares a replay with the recorded violation. */
    public static ReplayVerdict of(ScheduleFile source, Replay.Result result) {
        return of(source, result, Waivers.NONE);
    }

    /** Like {@link #of(ScheduleFile, Replay.Result)}, for a replay that may pass without some evidence. */
    public static ReplayVerdict of(ScheduleFile source, Replay.Result result, Waivers waivers) {
        Outcome outcome = result.outcome();
        if (outcome instanceof Outcome.Unsupported unsupported) {
            return of(source, result, ExitCode.UNSUPPORTED, unsupported.uncontrolled().what());
        }
        if (outcome instanceof Outcome.Diverged diverged) {
            return of(source, result, ExitCode.DIVERGED,
                    new DivergenceReport(source, diverged.divergence()).headline());
        }
        if (result.differing() > 0) {
            return of(source, result, ExitCode.DIVERGED, "run " + result.differing() + " differs from run 1");
        }
        if (outcome instanceof Outcome.Violated violated) {
            return withViolation(source, result, violated.violation());
        }
        return withoutViolation(source, result, waivers);
    }

    private static ReplayVerdict withoutViolation(ScheduleFile source, Replay.Result result, Waivers waivers) {
        String expected = source.schedule().header().violation();
        Verdict verdict = result.verdict(waivers);
        String reason = verdict.passed() ? "" : "; but " + verdict.reason();
        if (expected.isEmpty()) {
            return of(source, result, verdict.exit(), "no violation, and none was expected" + reason);
        }
        return of(source, result, ExitCode.NOT_REPRODUCED,
                "the recorded violation (" + expected + ") did not occur" + reason);
    }

    private static ReplayVerdict withViolation(ScheduleFile source, Replay.Result result, Violation met) {
        String expected = source.schedule().header().violation();
        String what = met.invariant() + ": " + met.detail();
        if (expected.isEmpty()) {
            return of(source, result, ExitCode.VIOLATION, "violated " + what);
        }
        if (met.sameSignature(expected)) {
            return of(source, result, ExitCode.VIOLATION, "violated as recorded, " + what);
        }
        return of(source, result, ExitCode.NOT_REPRODUCED,
                "a violation other than the recorded one (" + expected + ") occurred, " + what);
    }

    /** Returns the result of a replay that the caller has evaluated. */
    public static ReplayVerdict of(ScheduleFile source, Replay.Result result, int exit, String message) {
        return new ReplayVerdict(source, result, exit, message, Explanation.NONE);
    }

    public ReplayVerdict with(Explanation told) {
        return new ReplayVerdict(source, result, exit, message, told);
    }

    @Override
    public String file() {
        return source.name();
    }

    public String outcome() {
        return ExitCode.outcome(exit);
    }

    @Override
    public List<String> notCovered() {
        return result.caveats().notCovered();
    }

    @Override
    public Json json() {
        Json json = JsonParts.schedule(this)
                .put("origin", source.origin().words())
                .put("violation", violation())
                // The explanation has a key of its own.
                .put("details", with(Explanation.NONE).lines())
                .put("deliveries", result.deliveries())
                .put("skipped", result.skipped())
                .put("skippedEvents", result.skippedEvents().stream().map(this::skipped).toList());
        String expected = source.schedule().header().violation();
        if (!expected.isEmpty()) {
            json.put("expected", expected);
        }
        if (result.outcome() instanceof Outcome.Diverged diverged) {
            json.put("divergence", new DivergenceReport(source, diverged.divergence()).json());
        }
        if (result.outcome() instanceof Outcome.Unsupported unsupported) {
            json.put("rejected", JsonParts.rejected(unsupported.uncontrolled()));
        }
        return json;
    }

    /** Returns the violation that occurred, if any. */
    public Optional<Json> violation() {
        if (result.outcome() instanceof Outcome.Violated violated) {
            return Optional.of(JsonParts.violation(violated.violation()));
        }
        return Optional.empty();
    }

    private Json skipped(int event) {
        return new Json()
                .put("event", event)
                .put("line", source.line(event))
                .put("text", source.text(event));
    }

    @Override
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(file() + ": " + message + figures());
        lines.addAll(result.otherServers());
        if (result.outcome() instanceof Outcome.Diverged diverged) {
            lines.addAll(new DivergenceReport(source, diverged.divergence()).lines());
            lines.add(CHANGED_CODE);
            lines.add("  if the schedule was edited, that is the likely cause: an event cannot occur without the"
                    + " earlier events that trigger it");
            lines.add("    undo the edit, replace the event with a pending one, or skip impossible events with"
                    + " --lenient");
            lines.addAll(suspects("other possible causes"));
        } else if (result.outcome() instanceof Outcome.Unsupported unsupported) {
            lines.addAll(unsupported.uncontrolled().details());
        } else if (exit == ExitCode.DIVERGED) {
            if (result.differing() == 0) {
                lines.add(CHANGED_CODE);
            }
            lines.addAll(suspects("possible causes"));
        }
        lines.addAll(skippedLines());
        explanation.lines().stream().skip(1).forEach(lines::add);
        result.outcome().defect().ifPresent(defect -> defect.lines().forEach(line -> lines.add("  " + line)));
        if (result.outcome() instanceof Outcome.Violated) {
            lines.addAll(result.caveats().ofFailure());
        }
        return lines;
    }

    private List<String> skippedLines() {
        List<Integer> skipped = result.skippedEvents();
        List<String> lines = new ArrayList<>();
        for (int event : skipped.subList(0, Math.min(MAX_SKIPPED_SHOWN, skipped.size()))) {
            lines.add("  skipped " + source.location(event) + ": " + Shortened.line(source.text(event)));
        }
        if (skipped.size() > MAX_SKIPPED_SHOWN) {
            lines.add("  \u2026 " + (skipped.size() - MAX_SKIPPED_SHOWN) + " more; --json lists them all");
        }
        return lines;
    }

    private String figures() {
        if (result.executed() == null) {
            // A replay that hung has no list of events.
            return "";
        }
        StringJoiner figures = new StringJoiner(", ", " (", ")").add(result.executed().length());
        if (result.skipped() > 0) {
            figures.add(String.format(Locale.ROOT, "%,d skipped", result.skipped()));
        }
        if (source.origin() == ScheduleOrigin.EDITED) {
            figures.add("edited");
        }
        return figures.toString();
    }

    private static List<String> suspects(String heading) {
        return List.of(
                "  " + heading + ":",
                "    the target's code, options or seeded bugs have changed since the recording",
                "    state that outlives an execution: an object that the scenario method created, a file",
                "    a machine-specific value: the locale, an environment variable",
                "  run 'audit' on this schedule to see the first difference");
    }
}

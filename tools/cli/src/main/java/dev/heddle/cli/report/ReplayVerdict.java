package dev.heddle.cli.report;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.world.error.UncontrolledBehavior;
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

/**
 * The result of replaying one schedule.
 *
 * @param file the schedule's name
 * @param source the schedule, or null if it could not be replayed
 * @param result the replay, or null if the schedule could not be replayed
 * @param exit the exit code
 * @param message a one-line summary
 */
public record ReplayVerdict(
        String file, ScheduleFile source, Replay.Result result, int exit, String message, Explanation explanation) {
    private static final int MAX_SKIPPED_SHOWN = 12;

    /** Compares a replay with the recorded violation. */
    public static ReplayVerdict of(ScheduleFile source, Replay.Result result) {
        return of(source, result, Waivers.NONE);
    }

    /** Like {@link #of(ScheduleFile, Replay.Result)}, for a replay that may pass without some evidence. */
    public static ReplayVerdict of(ScheduleFile source, Replay.Result result, Waivers waivers) {
        Outcome outcome = result.outcome();
        if (outcome instanceof Outcome.Unsupported rejected) {
            return of(source, result, ExitCode.UNSUPPORTED, rejected.uncontrolled().what());
        } else if (outcome instanceof Outcome.Diverged diverged) {
            return of(source, result, ExitCode.DIVERGED,
                    new DivergenceReport(source, diverged.divergence()).headline());
        } else if (result.differing() > 0) {
            return of(source, result, ExitCode.DIVERGED,
                    "run " + result.differing() + " differs from run 1");
        }
        return judged(source, result, outcome instanceof Outcome.Violated v ? v.violation() : null, waivers);
    }

    private static ReplayVerdict judged(ScheduleFile source, Replay.Result result, Violation met, Waivers waivers) {
        String expected = source.schedule().header().violation();
        if (met == null) {
            Verdict verdict = result.verdict(waivers);
            String reason = verdict.passed() ? "" : "; but " + verdict.reason();
            return expected.isEmpty()
                    ? of(source, result, verdict.exit(), "no violation, and none was expected" + reason)
                    : of(source, result, ExitCode.NOT_REPRODUCED,
                            "the recorded violation (" + expected + ") did not occur" + reason);
        }
        String what = met.invariant() + ": " + met.detail();
        if (expected.isEmpty()) {
            return of(source, result, ExitCode.VIOLATION, "violated " + what);
        }
        return met.sameSignature(expected)
                ? of(source, result, ExitCode.VIOLATION, "violated as recorded, " + what)
                : of(source, result, ExitCode.NOT_REPRODUCED,
                        "a violation other than the recorded one (" + expected + ") occurred, " + what);
    }

    /** Returns the result of a replay that the caller has evaluated. */
    public static ReplayVerdict of(ScheduleFile source, Replay.Result result, int exit, String message) {
        return new ReplayVerdict(source.name(), source, result, exit, message, Explanation.NONE);
    }

    /** Returns the result for a target that showed uncontrolled behavior before the replay started. */
    public static ReplayVerdict rejected(String file, UncontrolledBehavior uncontrolled) {
        return new ReplayVerdict(file, null, Replay.Result.rejected(new Outcome.Unsupported(uncontrolled), 0),
                ExitCode.UNSUPPORTED, uncontrolled.what(), Explanation.NONE);
    }

    /** Returns the result for a schedule that could not be replayed. */
    public static ReplayVerdict failed(String file, int exit, String message) {
        return new ReplayVerdict(file, null, null, exit, message, Explanation.NONE);
    }

    public ReplayVerdict with(Explanation told) {
        return new ReplayVerdict(file, source, result, exit, message, told);
    }

    public String outcome() {
        return ExitCode.outcome(exit);
    }

    public Json json() {
        String expected = source == null ? "" : source.schedule().header().violation();
        Outcome outcome = result == null ? null : result.outcome();
        return new Json()
                .put("schedule", file)
                .put("origin", source == null ? null : source.origin().words())
                .put("outcome", outcome())
                .put("exit", exit)
                .put("message", message)
                .put("expected", expected.isEmpty() ? null : expected)
                .put("violation", violation())
                .put("explanation", explanation.lines())
                .put("details", result == null ? List.of(message) : with(Explanation.NONE).lines())
                .put("divergence", outcome instanceof Outcome.Diverged d
                        ? new DivergenceReport(source, d.divergence()).json()
                        : null)
                .put("rejected",
                        outcome instanceof Outcome.Unsupported r ? JsonParts.rejected(r.uncontrolled()) : null)
                .put("deliveries", result == null ? null : result.deliveries())
                .put("skipped", result == null ? null : result.skipped())
                .put("skippedEvents", result == null
                        ? List.of()
                        : result.skippedEvents().stream().map(this::skipped).toList());
    }

    /** Returns the violation that occurred, or null. */
    public Json violation() {
        return result != null && result.outcome() instanceof Outcome.Violated v
                ? JsonParts.violation(v.violation())
                : null;
    }

    private Json skipped(int event) {
        return new Json()
                .put("event", event)
                .put("line", source.line(event))
                .put("text", source.text(event));
    }

    /** Returns the lines to print. Requires a non-null {@link #result}. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(file + ": " + message + figures());
        lines.addAll(result.otherServers());
        if (result.outcome() instanceof Outcome.Diverged d) {
            lines.addAll(new DivergenceReport(source, d.divergence()).lines());
            lines.add("  if the schedule was edited, that is the likely cause: an event cannot occur without the"
                    + " earlier events that trigger it");
            lines.add("    undo the edit, replace the event with a pending one, or skip impossible events with"
                    + " --lenient");
            lines.addAll(suspects("other possible causes"));
        } else if (result.outcome() instanceof Outcome.Unsupported r) {
            lines.addAll(r.uncontrolled().details());
        } else if (exit == ExitCode.DIVERGED) {
            if (result.differing() == 0) {
                lines.add("  if you have changed the code, --lenient shows whether the violation still occurs");
            }
            lines.addAll(suspects("possible causes"));
        }
        lines.addAll(skippedLines());
        explanation.lines().stream().skip(1).forEach(lines::add);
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
        return result.executed() == null ? "" : " (" + result.executed().length()
                + (result.skipped() == 0 ? "" : String.format(Locale.ROOT, ", %,d skipped", result.skipped()))
                + (source != null && source.origin() == ScheduleOrigin.EDITED ? ", edited)" : ")");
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

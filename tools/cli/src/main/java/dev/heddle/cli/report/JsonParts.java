package dev.heddle.cli.report;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.report.json.Json;
import dev.heddle.runner.Verification;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.SavedSchedule;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.verdict.Status;
import java.util.List;

/** The parts that the JSON results of several commands share. */
public final class JsonParts {
    private JsonParts() {}

    /** Returns the members that every result starts with. */
    public static Json result(int exit, String message) {
        return result(ExitCode.outcome(exit), exit, message);
    }

    /** Creates a result whose outcome does not follow from its exit code. */
    public static Json result(String outcome, int exit, String message) {
        return new Json().put("outcome", outcome).put("exit", exit).put("message", message);
    }

    /** Returns the {@code violation} member, or null if the argument is null. */
    public static Json violation(Violation violation) {
        return violation == null ? null : violation(Problem.Violated.of(violation));
    }

    static Json violation(Problem.Violated violation) {
        return new Json()
                .put("invariant", violation.invariant())
                .put("nodes", violation.nodes())
                .put("detail", violation.detail())
                .put("headline", violation.headline())
                .put("advice", violation.advice().isEmpty() ? null : violation.advice())
                .put("knownDefect", violation.defect().map(KnownDefect::id));
    }

    /** Returns the {@code rejected} member, or null if the argument is null. */
    public static Json rejected(UncontrolledBehavior behavior) {
        return behavior == null ? null : rejected(Problem.Unsupported.of(behavior));
    }

    static Json rejected(Problem.Unsupported action) {
        return rejected(action.what(), action.remedy(), action.stack()).put("exceedsLimit", action.exceedsLimit());
    }

    /**
     * Returns the {@code rejected} member for a verification replay, or null if the replay hit no unsupported behavior.
     */
    static Json rejected(Verification replay) {
        String what = replay.rejection();
        return what == null ? null : rejected(what, null, replay.output().lines().skip(1).toList());
    }

    private static Json rejected(String what, String remedy, List<String> stack) {
        return new Json().put("what", what).put("remedy", remedy).put("stack", stack);
    }

    /** Returns the members that describe the size of a schedule. */
    public static Json size(SavedSchedule.Counts schedule) {
        return new Json()
                .put("deliveries", schedule.deliveries())
                .put("externals", schedule.externals())
                .put("length", schedule.length())
                .put("nodes", schedule.nodes());
    }

    /** Returns the result of a schedule that was replayed as a test. */
    public static Json replay(TestCase replayed) {
        CaseResult result = replayed.result();
        return new Json()
                .put("schedule", replayed.schedule())
                .put("outcome", result.status() == Status.FAILED ? "violated" : result.status().id())
                .put("message", result.message())
                .put("violation", result.violation().map(JsonParts::violation))
                .put("details", result.details());
    }
}

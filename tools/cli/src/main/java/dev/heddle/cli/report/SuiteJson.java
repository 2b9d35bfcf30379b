package dev.heddle.cli.report;

import dev.heddle.report.json.Json;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.util.List;

/** The JSON result of existing tests. */
public final class SuiteJson {
    private SuiteJson() {}

    public static Json of(RunResult result) {
        SuiteSummary suite = result.suite().orElseThrow();
        return JsonParts.result(result.verdict().exit(), result.testConclusion())
                .put("notCovered", suite.caveats().notCovered())
                .put("bounds", suite.caveats().bounds())
                .put("races", suite.caveats().races())
                .put("seconds", Json.rounded(Launch.secondsSinceStart()))
                .put("report", suite.pages().map(SuiteSummary.Pages::html))
                .put("markdown", suite.pages().map(SuiteSummary.Pages::markdown))
                .put("tests", suite.verdicts().stream().map(SuiteJson::json).toList());
    }

    private static Json json(TestVerdict verdict) {
        Json test = new Json()
                .put("name", verdict.name())
                .put("outcome", outcome(verdict.status()))
                .put("known", verdict.status() == Status.KNOWN)
                .put("accepted", verdict.status() == Status.ACCEPTED)
                .put("fixed", verdict.status() == Status.FIXED);
        return withFailure(test, verdict).put("warnings", verdict.warnings().stream()
                .map(warning -> withFailure(new Json().put("type", warning.type()), verdict.asFailure(warning))
                        .put("accept", warning.accept()))
                .toList());
    }

    private static String outcome(Status status) {
        return switch (status.ignoringAcceptance()) {
            case UNSUPPORTED -> "rejected";
            case NEEDS_DOCKER -> Status.SKIPPED.id();
            default -> status.ignoringAcceptance().id();
        };
    }

    private static Json withFailure(Json json, TestVerdict verdict) {
        return json
                .put("executions", verdict.executions().count())
                .put("failures", verdict.executions().failed())
                .put("execution", verdict.executions().firstFailed())
                .put("schedule", verdict.files() == null ? null : verdict.files().schedule())
                .put("report", verdict.files() == null ? null : verdict.files().page())
                .put("message", verdict.message())
                .put("explanation", verdict.files() == null ? List.of() : verdict.details())
                .put("details", verdict.explanation());
    }
}

package dev.heddle.cli;

import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.report.json.Json;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.settings.Setting;
import dev.heddle.runner.settings.Settings;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** The final step of {@code test}, and of {@code merge} for tests: the summary as text, in files and as JSON. */
final class SuiteConclusion {
    private SuiteConclusion() {}

    /**
     * Prints and writes the summary, and returns the exit code.
     *
     * @param isShard true for one shard of a run, which passes even if all its tests are skipped
     * @param more adds further members to the JSON
     */
    static int print(
            RunSummary suite, Output output, boolean interrupted, boolean isShard, UnaryOperator<Json> more) {
        Setting<?> accept = Settings.ACCEPT_UNSUPPORTED;
        String spelling = Launch.isInBuild() ? "-D" + accept.property() : accept.option();
        Verdict verdict = interrupted ? Verdict.INTERRUPTED : Verdict.ofTests(suite.verdicts(), isShard, spelling);
        String summary = interrupted ? "interrupted; so far " + suite.summary()
                : suite.verdicts().isEmpty() && isShard ? "there are no tests in this shard" : suite.summary();
        output.line(summary + String.format(Locale.ROOT, " (%.0f s)", Launch.secondsSinceStart()));
        String reason = interrupted ? "" : verdict.reason();
        // Maven's plugin prints the message from the JSON instead.
        if (!reason.isEmpty() && !(Launch.isInBuild() && output.json())) {
            output.remark(reason);
        }
        Path page = null;
        Path markdown = null;
        try {
            page = suite.writePage(verdict);
            markdown = suite.writeMarkdown(verdict);
            if (suite.verdicts().stream().anyMatch(test -> test.isFailure() || !test.warnings().isEmpty())) {
                output.layout().addPath(page);
                output.detail("all results: " + page);
            }
        } catch (IOException e) {
            output.remark("cannot write the summary: " + FileErrors.words(e));
        }
        output.result(more.apply(JsonParts.result(verdict.exit(), reason.isEmpty() ? summary : summary + "; " + reason))
                .put("seconds", Json.rounded(Launch.secondsSinceStart())).put("report", page).put("markdown", markdown)
                .put("tests", suite.verdicts().stream().map(SuiteConclusion::json).toList()));
        return verdict.exit();
    }

    private static Json json(TestVerdict verdict) {
        Json test = new Json()
                .put("name", verdict.name())
                .put("outcome", verdict.outcome().jsonValue())
                .put("known", verdict.outcome() == TestVerdict.Kind.KNOWN)
                .put("accepted", verdict.outcome() == TestVerdict.Kind.ACCEPTED)
                .put("fixed", verdict.outcome() == TestVerdict.Kind.FIXED);
        return withFailure(test, verdict).put("warnings", verdict.warnings().stream()
                .map(warning -> withFailure(new Json().put("type", warning.type()), verdict.asFailure(warning)))
                .toList());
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

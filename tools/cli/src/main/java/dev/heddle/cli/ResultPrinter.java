package dev.heddle.cli;

import dev.heddle.cli.report.FuzzReport;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.report.json.Json;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SearchSummary;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.verdict.SharedCauses;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Prints the parts of a result, whether it comes from a run in this JVM or from {@code merge}. */
record ResultPrinter(Output output) {

    void testCase(TestCase ended) {
        if (ended.result().status() == Status.PASSED) {
            output.detail(ended.headline());
            ended.schedule().ifPresent(replayed -> ended.result().lines().forEach(note -> output.detail("  " + note)));
        } else {
            output.line(ended.headline());
            ended.body().forEach(output::verbatim);
        }
    }

    /** Prints a verdict, unless an earlier one has had the same cause. */
    void test(TestVerdict verdict, SharedCauses earlier) {
        verdict.addTo(output.layout());
        List<String> news = earlier.add(verdict);
        Stream.of(news, verdict.warningLines()).filter(lines -> !lines.isEmpty()).forEach(output::paragraph);
    }

    /** Prints the conclusion of existing tests. */
    void suite(RunResult result) {
        output.line(result.testCounts() + String.format(Locale.ROOT, " (%.0f s)", Launch.secondsSinceStart()));
        if (!result.isInterrupted() && !result.verdict().reason().isEmpty()) {
            output.remark(result.verdict().reason());
        }
        SuiteSummary suite = result.suite().orElseThrow();
        if (suite.verdicts().stream().anyMatch(test -> test.isFailure() || !test.warnings().isEmpty())) {
            suite.pages().ifPresent(pages -> {
                output.layout().addPath(pages.html());
                output.detail("all results: " + pages.html());
            });
        }
    }

    /** Prints a failure as the search found it, and returns its first line. */
    Optional<String> found(FailureSummary failure) {
        List<String> lines = linesOf(failure);
        if (!lines.isEmpty()) {
            output.paragraph(lines);
        }
        return lines.stream().findFirst();
    }

    /** Returns the lines about a failure as the search found it. A mistake has none, and is left to {@link #search}. */
    List<String> linesOf(FailureSummary failure) {
        if (failure.problem() instanceof Problem.Mistake) {
            return List.of();
        }
        failure.found().schedule().file().map(Path::getParent).ifPresent(output.layout()::addPath);
        return output.quiet() ? List.of(FuzzReport.outcome(failure)) : FuzzReport.lines(failure);
    }

    /**
     * Prints the conclusion of a search.
     *
     * @param replay returns the command that replays a failure
     */
    void search(FuzzReport report, Function<FailureSummary, String> replay) {
        SearchSummary search = report.result();
        report.paths().forEach(output.layout()::addPath);
        report.errors().forEach(output::remark);
        search.warnings().forEach(warning -> {
            warning.warningLines().forEach(output::detail);
            output.detail("");
        });
        report.lines().forEach(search.failures().isEmpty() ? output::line : output::detail);
        search.primary().filter(failure -> output.debug())
                .ifPresent(failure -> output.detail("search profile: " + failure.found().profile()));
        if (search.failures().isEmpty()) {
            search.pointer().ifPresent(output::detail);
        } else if (search.setup().budget().keepGoing() || search.failures().size() > 1) {
            search.coverage().page().ifPresent(page -> output.detail("all failures are in " + page));
        }
        search.primary().filter(failure -> failure.status() != Status.INVALID && failure.bestSchedule().isPresent())
                .ifPresent(failure -> {
                    output.detail("replay it with");
                    output.verbatim(replay.apply(failure));
                });
        search.howToAccept().ifPresent(output::line);
        search.acceptingLines().forEach(line -> output.verbatim("  " + line));
    }

    /** Saves the JSON of a search next to its page. */
    void saveBesidePage(SearchSummary search, Json json) {
        search.coverage().page().ifPresent(page -> {
            try {
                OutputFiles.write(page.resolveSibling(RunSummary.JSON), json + "\n");
            } catch (IOException e) {
                output.remark("cannot write " + RunSummary.JSON + ": " + FileErrors.words(e));
            }
        });
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.fuzz.RunDirectory;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.report.junit.TestReport;
import dev.heddle.report.junit.TestReport.Status;
import dev.heddle.report.page.CampaignPage;
import dev.heddle.report.page.Section;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.suite.TestVerdict.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of a whole suite: in one line, as an exit code, as a page, and in JUnit's XML. */
public record SuiteReports(List<TestVerdict> verdicts, SuiteOptions options) {
    /** The file name of the summary page. */
    static final String SUMMARY = "index.html";

    /** Returns the exit code of {@code heddle test}. */
    public int exit() {
        return count(Kind.FAILED) + count(Kind.FLAKY) > 0 ? ExitCode.VIOLATION
                : count(Kind.REJECTED) > 0 ? ExitCode.REJECTED
                        : count(Kind.PASSED) > 0 ? ExitCode.OK
                                : ExitCode.USAGE;
    }

    /** Returns a line such as {@code 214 tests, 100 orders each: 1 flaky, 213 passed}. */
    public String summary() {
        String orders = switch (options.executions()) {
            case 0 -> "in a saved order";
            case 1 -> "in the fixed order";
            default -> Quantity.of(options.executions(), "order") + " each";
        };
        String counts = Stream.of(Kind.values()).filter(kind -> count(kind) > 0)
                .map(kind -> Quantity.of(count(kind)) + " " + kind.id()).collect(Collectors.joining(", "));
        return Quantity.of(verdicts.size(), "test") + ", " + orders + (counts.isEmpty() ? "" : ": " + counts);
    }

    private long count(Kind outcome) {
        return verdicts.stream().filter(verdict -> verdict.outcome() == outcome).count();
    }

    /** Writes the page that ranks the failures by their frequency, and returns its file. */
    public Path writePage() throws IOException {
        List<CampaignPage.Kind> failures = verdicts.stream().filter(TestVerdict::isFailure)
                .sorted(Comparator.comparing(TestVerdict::outcome).thenComparingDouble(
                        verdict -> -(double) verdict.executions().failed() / Math.max(1, verdict.executions().count())))
                .map(this::card).toList();
        List<CampaignPage.Figure> figures = Stream.of(Kind.values())
                .map(kind -> new CampaignPage.Figure(Quantity.of(count(kind)), kind.id())).toList();
        List<String> rejected = verdicts.stream().filter(verdict -> verdict.outcome() == Kind.REJECTED)
                .map(verdict -> verdict.name() + " " + verdict.message()).toList();
        CampaignPage page = new CampaignPage("seed " + options.seed(), figures, failures,
                rejected.isEmpty() ? List.of() : List.of(new Section.Lines("Rejected tests", rejected)));
        return RunDirectory.writeWhole(Files.createDirectories(options.out()).resolve(SUMMARY), page.html(summary()));
    }

    private CampaignPage.Kind card(TestVerdict verdict) {
        return new CampaignPage.Kind(verdict.name() + " " + verdict.message(),
                verdict.details().isEmpty() ? "" : verdict.details().get(0),
                Objects.requireNonNullElse(verdict.executions().firstFailed(), 0),
                verdict.files() == null ? null : link(verdict.files().page()), List.of());
    }

    private String link(Path file) {
        return file == null || !file.startsWith(options.out())
                ? null
                : options.out().relativize(file).toString().replace(File.separatorChar, '/');
    }

    /** Writes the XML file of one class. A rejected test appears as skipped, with the reason. */
    public static void writeXml(List<TestVerdict> ofClass, Path folder) throws IOException {
        if (!ofClass.isEmpty()) {
            new TestReport(ofClass.get(0).className(), ofClass.stream().map(SuiteReports::testCase).toList())
                    .writeXml(folder);
        }
    }

    private static TestReport.Case testCase(TestVerdict verdict) {
        Status status = switch (verdict.outcome()) {
            case FAILED, FLAKY -> Status.FAILED;
            case PASSED -> Status.PASSED;
            case REJECTED, SKIPPED -> Status.SKIPPED;
        };
        return new TestReport.Case(verdict.test(), verdict.executions().seconds(), status, verdict.headline(),
                String.join("\n", verdict.explanation()));
    }
}

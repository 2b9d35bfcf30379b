package dev.heddle.runner.save;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.junit.Markdown;
import dev.heddle.report.junit.TestReport;
import dev.heddle.report.page.Section;
import dev.heddle.report.page.SummaryPage;
import dev.heddle.runner.Shard;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.runner.verdict.Verdict;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a whole run: as text, an exit code, an HTML page, Markdown and JUnit XML.
 *
 * @param out the directory for the page and the Markdown
 */
public record RunSummary(List<TestVerdict> verdicts, Path out) {
    /** The file name of the summary page. */
    public static final String SUMMARY = "index.html";
    /** The file name of a search's {@code --json} output. */
    public static final String JSON = "summary.json";

    private static final String MARKDOWN = "summary.md";

    /** The maximum number of tests explained in the Markdown, because pull request comments are limited in size. */
    private static final int MAX_EXPLAINED = 20;

    private static final Comparator<Row> WORST_FIRST = Comparator.comparing((Row row) -> !row.verdict.failsBuild())
            .thenComparing(Row::warning).thenComparing(row -> row.verdict.status());

    /** A test's verdict, or one of its warnings in the form of a failure. */
    private record Row(TestVerdict verdict, boolean warning, String label) {
        Row(TestVerdict verdict) {
            this(verdict, false, verdict.status().id());
        }

        double failureRate() {
            return (double) verdict.executions().failed() / Math.max(1, verdict.executions().count());
        }
    }

    private Stream<Row> rows() {
        return verdicts.stream().flatMap(verdict -> Stream.concat(Stream.of(new Row(verdict)),
                verdict.remainingWarnings().stream().map(warning -> new Row(warning, true, Warning.LABEL))));
    }

    /** Returns a line such as {@code 214 tests, 100 schedules each: 1 flaky, 213 passed}. */
    public String summary() {
        String counts = Stream.of(Status.values()).filter(status -> count(status) > 0)
                .map(status -> Quantity.of(count(status)) + " " + status.id()).collect(Collectors.joining(", "));
        long warnings = TestVerdict.countQuestions(verdicts);
        return Quantity.of(verdicts.size(), "test") + orders() + (counts.isEmpty() ? "" : ": " + counts)
                + (warnings == 0 ? "" : "; " + Quantity.of(warnings, Warning.LABEL));
    }

    private String orders() {
        List<Integer> counts = verdicts.stream()
                .filter(verdict -> verdict.status() != Status.SKIPPED
                        && verdict.status().ignoringAcceptance() != Status.UNSUPPORTED)
                .map(verdict -> verdict.executions().count()).filter(count -> count > 0).sorted().toList();
        if (counts.isEmpty()) {
            return "";
        }
        int most = counts.getLast();
        if (most == 1) {
            return ", in the default schedule";
        } else if (counts.get(0) == most) {
            return ", " + Quantity.of(most, "schedule") + " each";
        }
        List<Integer> several = counts.stream().filter(count -> count > 1).toList();
        String range =
                (several.get(0) == most ? "" : Quantity.of(several.get(0)) + " to ") + Quantity.of(most, "schedule");
        return several.size() == counts.size() ? ", " + range + " each"
                : ", " + Quantity.of(counts.size() - several.size()) + " in the default schedule and "
                        + Quantity.of(several.size()) + " in " + range;
    }

    /** {@linkplain RunFiles#claim Claims} the summary page and the Markdown file. */
    public static void claim(Path out) {
        RunFiles.claim(out, List.of(SUMMARY, MARKDOWN));
    }

    /** Deletes an earlier run's summary page and Markdown file. */
    public static void deleteEarlier(Path out) {
        RunFiles.deleteEarlier(out, List.of(SUMMARY, MARKDOWN)::contains);
    }

    /** Claims the result file of a shard too. */
    public static void claim(Path out, Shard shard) {
        RunFiles.claim(out, List.of(SUMMARY, MARKDOWN, shard.fileName()));
    }

    /** Writes the summary for a pull request, and returns its file. */
    public Path writeMarkdown(Verdict ofRun, List<String> bounds) throws IOException {
        StringBuilder text = new StringBuilder(OutputFiles.COMMENT + "\n### Heddle: " + summary() + "\n");
        List<Row> told = rows().filter(row -> !row.verdict.news().isEmpty()).sorted(WORST_FIRST).toList();
        for (Row row : told.subList(0, Math.min(told.size(), MAX_EXPLAINED))) {
            TestVerdict verdict = row.verdict;
            String details = verdict.status() == Status.KNOWN ? "" : String.join("\n", verdict.detailsAndReplay());
            text.append("\n**").append(row.label()).append("**: ").append(Markdown.code(verdict.name()))
                    .append(" ").append(Markdown.inline(verdict.message())).append("\n")
                    .append(details.isEmpty() ? "" : "\n" + Markdown.block(details));
        }
        if (told.size() > MAX_EXPLAINED) {
            text.append("\n").append(SUMMARY).append(" has ").append(told.size() - MAX_EXPLAINED).append(" more.\n");
        }
        bounds.forEach(bound -> text.append("\n**bounds**: ").append(Markdown.inline(bound)).append("\n"));
        if (!ofRun.reason().isEmpty()) {
            text.append("\n**not passed**: ").append(Markdown.inline(ofRun.reason())).append("\n");
        }
        return OutputFiles.write(Files.createDirectories(out).resolve(MARKDOWN), text.toString());
    }

    private long count(Status status) {
        return verdicts.stream().filter(verdict -> verdict.status() == status).count();
    }

    /** Writes the summary page for existing tests, and returns its file. */
    public Path writePage(Verdict ofRun, List<String> bounds) throws IOException {
        SummaryPage.Heading heading =
                new SummaryPage.Heading("existing tests", summary(), SummaryPage.Progress.of(ofRun.passed()));
        List<Section> sections = bounds.isEmpty() ? List.of() : List.of(new Section.Notes("Bounds", bounds));
        return OutputFiles.write(Files.createDirectories(out).resolve(SUMMARY),
                page(heading, List.of(), List.of(), sections));
    }

    /**
     * Returns the page that ranks the failures by frequency.
     *
     * @param questions further questions, in the form of failures
     * @param excused the violations that a known defect excuses
     */
    public String page(SummaryPage.Heading heading, List<TestVerdict> questions, List<TestVerdict> excused,
            List<Section> sections) {
        Stream<Row> further = Stream.concat(questions.stream().map(one -> new Row(one, true, Warning.LABEL)),
                excused.stream().map(one -> new Row(one, true, "excused")));
        List<SummaryPage.Result> results = Stream.concat(rows(), further)
                .sorted(WORST_FIRST.thenComparingDouble(row -> -row.failureRate())).map(this::result).toList();
        return new SummaryPage(heading, results, sections).html();
    }

    private SummaryPage.Result result(Row row) {
        TestVerdict verdict = row.verdict;
        Optional<Path> page = Optional.ofNullable(verdict.files()).map(TestVerdict.Saved::page);
        return new SummaryPage.Result(row.label(), verdict.name(),
                page.map(this::link).orElse(null), verdict.message(),
                verdict.reason().cause(), verdict.details());
    }

    /** Returns the relative URL from the page to a file. */
    public String link(Path file) {
        Path relative = out.toAbsolutePath().normalize().relativize(file.toAbsolutePath().normalize());
        String encoded = URLEncoder.encode(relative.toString(), StandardCharsets.UTF_8);
        return encoded.replace("%2F", "/").replace("+", "%20");
    }

    /** Writes the XML file for one class. An accepted test appears as skipped, with the reason. */
    public static void writeXml(List<TestVerdict> ofClass, Path directory) throws IOException {
        if (!ofClass.isEmpty()) {
            new TestReport(ofClass.get(0).className(), ofClass.stream().map(RunSummary::testCase).toList())
                    .writeXml(directory);
        }
    }

    private static TestReport.Case testCase(TestVerdict verdict) {
        return new TestReport.Case(verdict.test(), verdict.executions().seconds(), verdict.status().inReport(),
                verdict.headline(),
                Stream.concat(verdict.explanation().stream(), verdict.warningLines().stream())
                        .collect(Collectors.joining("\n")));
    }
}

package dev.heddle.report.page;

import static dev.heddle.report.page.Document.escaped;

import dev.heddle.harness.support.text.Quantity;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The summary of a run as one HTML file: its results, which can be filtered, and sections about its coverage. */
public record SummaryPage(Heading heading, List<Result> results, List<Section> sections) {
    /** The tag that makes a browser load the page again every half minute. */
    private static final String RELOAD = "<meta http-equiv=\"refresh\" content=\"30\">\n";

    /** The state of the run. */
    public enum Progress {
        /** The page will be replaced, so it reloads itself. */
        RUNNING, PASSED, NOT_PASSED;

        /** Returns the state of a run that has ended. */
        public static Progress of(boolean passed) {
            return passed ? PASSED : NOT_PASSED;
        }
    }

    /** @param subject a short description of the target */
    public record Heading(String subject, String headline, Progress progress) {}

    /**
     * The result of one test, or one failure of a scenario.
     *
     * @param link the path to its report, relative to this page, or null
     * @param message the text after its name, such as {@code fails in 8 of 30 schedules}
     * @param cause a one-line summary shown until the details are expanded
     */
    public record Result(String outcome, String name, String link, String message, String cause, List<String> details) {
        private String html() {
            String folded = details.isEmpty() ? "" : "<details><summary>%s</summary><pre>%s</pre></details>"
                    .formatted(escaped(cause), escaped(String.join("\n", details)));
            return "<li data-outcome=\"%1$s\"><span class=\"badge\">%1$s</span> <b>%2$s</b> %3$s %4$s</li>"
                    .formatted(escaped(outcome), Document.linked(link, escaped(name)), escaped(message), folded);
        }
    }

    /** Returns the whole file. */
    public String html() {
        String style = Document.resource("page.css");
        String script = Document.resource("summary.js");
        return Document.filled("summary.html", Map.of(
                "@policy@", Document.policy(script, style),
                "@style@", style,
                "@passed@", heading.progress == Progress.PASSED ? "passed" : "",
                "@reload@", heading.progress == Progress.RUNNING ? RELOAD : "",
                "@subject@", escaped(heading.subject),
                "@headline@", escaped(heading.headline),
                "@outcomes@", results.stream().map(Result::outcome).distinct().map(this::checkbox)
                        .collect(Collectors.joining("\n")),
                "@results@", results.stream().map(Result::html).collect(Collectors.joining("\n")),
                "@sections@", sections.stream().map(Section::html).collect(Collectors.joining("\n")),
                "@script@", script));
    }

    private String checkbox(String outcome) {
        long count = results.stream().filter(result -> result.outcome().equals(outcome)).count();
        return "<label><input type=\"checkbox\" value=\"%1$s\" checked>%2$s %1$s</label>"
                .formatted(escaped(outcome), Quantity.of(count));
    }
}

package dev.heddle.runner.result;

import dev.heddle.harness.support.text.InertText;
import dev.heddle.report.junit.TestReport;
import dev.heddle.report.text.TextLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A saved schedule or a search, as a build tool shows it.
 *
 * @param schedule empty for a search
 * @param seconds the real time that the case took
 */
public record TestCase(String name, Optional<Path> schedule, double seconds, CaseResult result) {

    /** Returns the name and the result in one line. */
    public String headline() {
        if (result.message().startsWith(name + ": ")) {
            return InertText.of(result.message());
        }
        return InertText.of(name + ": " + (result.message().isEmpty() ? "passed" : result.message()));
    }

    /** Returns the lines that follow the headline, indented and wrapped for a log. */
    public List<String> body() {
        return TextLayout.wrapResult(
                result.details().stream().map(line -> line.isEmpty() ? line : "  " + line).toList());
    }

    /** Returns this case as an entry of an XML or Markdown report. */
    public TestReport.Case inReport() {
        return new TestReport.Case(name, seconds, result.status().inReport(), result.message(),
                String.join("\n", result.details()));
    }

    TestCase relativeTo(Path directory) {
        Optional<Path> page = result.page().map(file -> file.startsWith(directory) ? directory.relativize(file) : file);
        return new TestCase(name, schedule, seconds, result.shownIn(page));
    }
}

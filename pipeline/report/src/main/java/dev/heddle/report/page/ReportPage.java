package dev.heddle.report.page;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.support.text.BidiControls;
import dev.heddle.report.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The report: a single HTML file that embeds its style, script and data and loads no external resources.
 *
 * <p>Its content security policy allows this script and this style by their hashes and nothing else, so the contents of
 * a message cannot run.
 *
 * @param executions the executions to choose from; the first is shown
 * @param replay the command that replays the violation
 * @param search the search's page relative to this one, or null
 */
public record ReportPage(List<RecordedExecution> executions, String replay, String search) {
    /** The budget for all executions, which keeps the whole file under 5 MB. */
    private static final int MAX_DATA_BYTES = 4_500_000;
    private static final List<String> SCRIPTS = List.of(
            "model.js", "diagram.js", "inspector.js", "timeline.js", "sequence.js", "columns.js", "plot.js",
            "log.js", "operations.js", "explanation.js", "page.js");

    public ReportPage {
        executions = List.copyOf(executions);
        if (executions.isEmpty()) {
            throw new IllegalArgumentException("a report needs at least one execution");
        }
    }

    /** Returns the name of the file beside a page that has the whole log of its failure. */
    public static String logNameFor(String pageName) {
        return pageName.replaceFirst("(\\.html)?$", ".log");
    }

    /** Returns the file with the whole log of a page's failure, if the system has logged anything. */
    public static Optional<Path> logBeside(Path page) {
        return Optional.of(Path.of(logNameFor(page.toString()))).filter(Files::exists);
    }

    /** Returns the whole file. */
    public String html() {
        String style = Document.resource("page.css") + Document.resource("explanation.css");
        String script = SCRIPTS.stream().map(Document::resource)
                .collect(Collectors.joining("", "(() => {\n\"use strict\";\n", "})();\n"));
        Json data = new Json()
                .put("replay", replay)
                .put("search", search)
                .put("faultVerbs", Faults.ALL.stream().flatMap(kind -> kind.verbs().stream()).map(Verb::word).toList())
                .put("executions", executions.stream()
                        .map(execution -> new PageData(execution, MAX_DATA_BYTES / executions.size()).json()).toList());
        return Document.filled("page.html", Map.of(
                "@policy@", Document.policy(script, style),
                "@style@", style,
                "@data@", BidiControls.escapeWithinJson(data.toString()),
                "@script@", script));
    }
}

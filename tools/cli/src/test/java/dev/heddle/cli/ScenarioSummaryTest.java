package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search page and the pages of its failures are consistent and link to each other. */
class ScenarioSummaryTest {
    /** The output directory of a search shared by several tests. */
    private static Path search;

    @TempDir
    private Path out;

    @BeforeAll
    static void fuzz(@TempDir Path out) {
        search = run(out, "toy-greedy-45+tired-47-1", "--bug", ToyTargets.GREEDY, "--bug", ToyTargets.TIRED,
                "--keep-going", "--executions", "200");
    }

    private static Path run(Path out, String name, String... more) {
        List<String> arguments = new ArrayList<>(List.of("fuzz", "toy", "--seed", "1", "--out", out.toString()));
        arguments.addAll(List.of(more));
        CliRun.toy(arguments.toArray(String[]::new));
        return out.resolve(name);
    }

    private static Map<?, ?> data(Path page) throws IOException {
        String mark = "<script type=\"application/json\" id=\"data\">";
        String html = Files.readString(page);
        int from = html.indexOf(mark) + mark.length();
        return (Map<?, ?>) CliRun.json(html.substring(from, html.indexOf("</script>", from)));
    }

    @Test
    void everyScheduleOfTheRunCanBeOpened() throws IOException {
        String html = Files.readString(search.resolve("index.html"));
        List<String> schedules;
        try (Stream<Path> files = Files.list(search)) {
            schedules = files.map(file -> file.getFileName().toString()).filter(f -> f.endsWith(".schedule")).toList();
        }
        assertTrue(schedules.containsAll(List.of("found.schedule", "minimized-2.schedule", "other.schedule")),
                schedules.toString());
        for (String name : schedules) {
            assertTrue(html.contains(", <a href=\"" + name + "\"><code>" + name + "</code></a>"), name);
        }
        assertTrue(html.contains("<li>other violation, "), html);
    }

    @Test
    void summaryListsOtherViolations() throws IOException {
        Map<?, ?> summary = (Map<?, ?>) CliRun.json(Files.readString(search.resolve("summary.json")));
        List<String> met = new ArrayList<>();
        for (Object find : (List<?>) summary.get("violations")) {
            String own = (String) ((Map<?, ?>) find).get("invariant");
            Map<?, ?> minimized = (Map<?, ?>) ((Map<?, ?>) find).get("minimized");
            for (Object other : (List<?>) minimized.get("others")) {
                met.add(own + ", then " + ScheduleFile.read((String) other).schedule().header().violation());
            }
        }
        assertTrue(met.contains("sane, then fair-share"), met::toString);
    }

    @Test
    void cardAndPageAgreeAndLinkToEachOther() throws IOException {
        String html = Files.readString(search.resolve("index.html"));
        for (String name : List.of("report.html", "found-2.html")) {
            Map<?, ?> page = data(search.resolve(name));
            Map<?, ?> first = (Map<?, ?>) ((Map<?, ?>) ((List<?>) page.get("executions")).get(0)).get("execution");
            Map<?, ?> violation = (Map<?, ?>) first.get("violation");
            String card = "<b><a href=\"" + name + "\">toy#" + violation.get("invariant") + "</a></b> "
                    + violation.get("detail") + " <details>";
            assertTrue(html.contains(card), card + " is not in " + html);
            assertEquals("index.html", page.get("search"));
        }
    }

    @Test
    void standalonePageHasNoSearchLink() throws IOException {
        Path run = run(out, "toy-greedy-45-1", "--bug", ToyTargets.GREEDY);
        assertNull(data(run.resolve("report.html")).get("search"));
    }

    @Test
    void showsWhyTheSearchEnded() throws IOException {
        Path run = run(out, "toy-blocking-1", "--bug", ToyTargets.BLOCKING, "--keep-going", "--executions", "50");
        String html = Files.readString(run.resolve("index.html"));
        assertTrue(html.contains("unsupported</span> <b>toy</b>"), html);
        assertTrue(html.contains("waited for a lock"), html);
        assertTrue(html.contains("<a href=\"found.schedule\">"), html);
        assertFalse(html.contains("No violation"), html);
    }

    @Test
    void theHeadlineCountsTheFailures() throws IOException {
        assertTrue(Files.readString(search.resolve("index.html")).contains("<h1>2 distinct failures</h1>"));
        Path passed = run(out, "toy-none-1", "--executions", "5");
        assertTrue(Files.readString(passed.resolve("index.html")).contains("<h1>No violation</h1>"));
    }
}

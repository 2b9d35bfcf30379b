package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.report.page.Section;
import dev.heddle.report.page.SummaryPage;
import dev.heddle.report.page.SummaryPage.Heading;
import dev.heddle.report.page.SummaryPage.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search page in a browser. */
class SummaryInChromium extends Browsing {
    private static final String HOSTILE = "</style><img src=x onerror=alert(1)>\"'";

    @TempDir
    private Path directory;

    private Page search() throws IOException {
        Section table = new Section.Table("Messages " + HOSTILE,
                List.of("kind", "Leader", "Follower", "Candidate", "a mode with a very long name"),
                List.of(List.of("RequestVote", "1,024", "", "77", "1,000,000,000"), List.of(HOSTILE, "", "", "", "1")));
        Section links = new Section.Links("Schedules", new TreeMap<>(Map.of(
                "found.schedule", "found: 20 deliveries", "other.schedule", "other violation, log-matching")));
        String page = new SummaryPage(new Heading("raft", "One kind of violation", SummaryPage.Progress.NOT_PASSED),
                List.of(new Result("failed", "election-safety", "report.html", "n1 and n2", "", List.of())),
                List.of(table, new Section.Notes("Not covered", List.of("this", HOSTILE)), links)).html();
        return opened(1400, 900, Files.writeString(directory.resolve("index.html"), page));
    }

    @Test
    void aCardLeadsToItsPageAndItsSchedules() throws IOException {
        Page page = search();
        String links = "[...document.querySelectorAll('main a')].map(a => a.href.split('/').pop())";
        assertEquals(List.of("report.html", "found.schedule", "other.schedule"), page.evaluate(links).value());
        assertEquals("other.schedule", page.text(".card li:last-of-type a"));
    }

    @Test
    void showsCoveredAndUncoveredCases() throws IOException {
        Page page = search();
        assertEquals("One kind of violation", page.text("h1"));
        assertEquals(4, page.count("td.never"));
        assertEquals("never", page.text("td.never"));
        assertEquals(HOSTILE, page.text("tbody tr:nth-of-type(2) th"));
        assertEquals(0, page.count("img"));
        assertEquals(HOSTILE, page.text("section.card li:nth-of-type(2)"));
    }

    @Test
    void bothThemesAreReadableAndEveryWidthFits() throws IOException {
        Page page = search();
        assertEquals(List.of(), page.unreadable());
        page.screenshot(SCREENSHOTS.resolve("search-light.png"));
        page.prefer("dark");
        assertEquals(List.of(), page.unreadable());
        page.screenshot(SCREENSHOTS.resolve("search-dark.png"));
        for (int width : List.of(360, 390, 700, 2400)) {
            page.size(width, 900);
            assertTrue(page.overflow() <= 0,
                    () -> "at " + width + " it is wider than the window by " + page.overflow());
            assertEquals(List.of(), page.cutOff(), "at " + width);
            page.screenshot(SCREENSHOTS.resolve("search-" + width + ".png"));
        }
    }
}

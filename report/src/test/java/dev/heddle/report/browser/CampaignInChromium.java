package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.report.page.CampaignPage;
import dev.heddle.report.page.CampaignPage.Figure;
import dev.heddle.report.page.CampaignPage.Form;
import dev.heddle.report.page.CampaignPage.Kind;
import dev.heddle.report.page.GrowthChart;
import dev.heddle.report.page.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the campaign page in a browser. */
class CampaignInChromium extends Browsing {
    private static final String HOSTILE = "</style><img src=x onerror=alert(1)>\"'";

    @TempDir
    private Path folder;

    private Page campaign() throws IOException {
        List<Section> sections = new ArrayList<>(List.of(
                new GrowthChart("Coverage " + HOSTILE, "states", new TreeMap<>(Map.of(1L, 5, 10L, 50, 1000L, 100))),
                new GrowthChart("Constant", "kinds", new TreeMap<>(Map.of(1L, 4, 1000L, 4))),
                new GrowthChart("Empty", "nothing", new TreeMap<>(Map.of(1L, 0, 1000L, 0)))));
        Section table = new Section.Table("Messages " + HOSTILE,
                List.of("kind", "Leader", "Follower", "Candidate", "a mode with a very long name"),
                List.of(List.of("RequestVote", "1,024", "", "77", "1,000,000,000"), List.of(HOSTILE, "", "", "", "1")));
        sections.addAll(List.of(table, new Section.Notes("Not covered", List.of("this", HOSTILE))));
        String page = new CampaignPage("raft", List.of(new Figure("1,000", "executions")),
                List.of(new Kind("election-safety", "n1 and n2", 12, "report.html",
                        List.of(new Form("found", "20 deliveries", "found.schedule"),
                                new Form("other violation, log-matching", "1 delivery", "other.schedule")))),
                sections).html();
        return opened(1400, 900, Files.writeString(folder.resolve("campaign.html"), page));
    }

    @Test
    void aCardLeadsToItsPageAndItsSchedules() throws IOException {
        Page page = campaign();
        String links = "[...document.querySelectorAll('.kind a')].map(a => a.href.split('/').pop())";
        assertEquals(List.of("report.html", "found.schedule", "other.schedule"), page.evaluate(links).value());
        assertEquals("other.schedule", page.text(".kind p a:last-of-type"));
    }

    @Test
    void showsCoveredAndUncoveredCases() throws IOException {
        Page page = campaign();
        assertEquals("One kind of violation", page.text("h1"));
        assertEquals(3, page.count("svg.growth .curve"));
        assertEquals("states: 100", page.text("section:has(svg.growth) p"));
        assertEquals(4, page.count("td.never"));
        assertEquals("never", page.text("td.never"));
        assertEquals(HOSTILE, page.text("tbody tr:nth-of-type(2) th"));
        assertEquals(0, page.count("img"));
        assertEquals(HOSTILE, page.text("section.card li:nth-of-type(2)"));
    }

    /** A growing curve is scaled to end at the top right. A curve that never grows stays on the x axis. */
    @Test
    void curvesAreScaledToTheChart() throws IOException {
        Page page = campaign();
        String box = "document.querySelectorAll('svg.growth .curve')[%d].getBBox()";
        double height = page.evaluate(box.formatted(0) + ".height").number();
        assertTrue(height > 150, () -> "the first curve is " + height + " high");
        assertEquals(0, page.evaluate(box.formatted(1) + ".height").number());
        assertEquals(page.evaluate(box.formatted(0) + ".y").number(), page.evaluate(box.formatted(1) + ".y").number());
        double top = page.evaluate(box.formatted(1) + ".y").number();
        assertTrue(page.evaluate(box.formatted(2) + ".y").number() > top + 150);
        assertNotEquals("none", page.evaluate(
                "getComputedStyle(document.querySelector('.growth .curve')).stroke").text());
    }

    @Test
    void bothThemesAreReadableAndEveryWidthFits() throws IOException {
        Page page = campaign();
        assertEquals(List.of(), page.unreadable());
        page.screenshot(SCREENSHOTS.resolve("campaign-light.png"));
        page.prefer("dark");
        assertEquals(List.of(), page.unreadable());
        page.screenshot(SCREENSHOTS.resolve("campaign-dark.png"));
        for (int width : List.of(360, 390, 700, 2400)) {
            page.size(width, 900);
            assertTrue(page.overflow() <= 0,
                    () -> "at " + width + " it is wider than the window by " + page.overflow());
            assertEquals(List.of(), page.cutOff(), "at " + width);
            page.screenshot(SCREENSHOTS.resolve("campaign-" + width + ".png"));
        }
    }
}

package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the page of a cluster's find, which the script .ci/page-tests writes. */
class TimelineInChromium extends Browsing {
    /** Returns the visible labels of a class of bands, whether they stand in their band or below it. */
    private static List<String> labels(Page page, String kind) {
        return page.texts("#lanes :is(.band:not(:empty), .caption)" + kind).stream()
                .map(text -> text.replaceFirst("^[0-9.]+s ", "")).toList();
    }

    private static void assertLabelsAreWhole(Page page) {
        assertEquals(page.count("#lanes .band"), labels(page, "").size());
        assertEquals(List.of(), page.evaluate("[...document.querySelectorAll('#lanes :is(.band, .labels, .pin)')]"
                + ".filter(e => e.scrollWidth > e.clientWidth + 1).map(e => e.textContent).filter(Boolean)").value());
    }

    @Test
    void itShowsTheIncidentAndLeadsToItsMessages() throws IOException {
        Page page = opened(1400, 900, Path.of(System.getProperty("heddle.pages"), "second-failure.html"));
        List<Integer> told = page.rows(".line");
        page.click("#all");
        assertEquals(List.of("n1", "n3"), page.texts(".lane.guilty b"));
        assertEquals(List.of("n1 | n2", "n1 n2 | n3"), labels(page, ".bad"));
        assertEquals(List.of("singleton job", "singleton job"), labels(page, ".runs"));
        assertEquals(told, page.texts(".pin").stream().map(Integer::valueOf).sorted().toList());
        assertLabelsAreWhole(page);
        page.middle("#lanes");
        page.screenshot(SCREENSHOTS.resolve("timeline.png"));
        page.evaluate("document.querySelector('.band.bad').click()");
        assertTrue(page.text(".row.selected").contains("partition"), page.text(".row.selected"));
        page.size(390, 900);
        page.press("w");
        assertLabelsAreWhole(page);
        page.middle("#lanes");
        assertTrue(page.overflow() <= 0);
        page.screenshot(SCREENSHOTS.resolve("timeline-narrow.png"));
    }
}

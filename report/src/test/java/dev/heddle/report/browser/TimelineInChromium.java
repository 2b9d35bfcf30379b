package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the page of a cluster's find, which the script .ci/page-tests writes. */
class TimelineInChromium extends Browsing {

    @Test
    void itOpensOnTheIncidentAndLeadsToItsMessages() throws IOException {
        Page page = opened(1400, 900, Path.of(System.getProperty("heddle.pages"), "second-failure.html"));
        assertEquals(List.of("n1", "n3"), page.texts(".lane.guilty b"));
        assertEquals(List.of("n1 | n2", "n1 n2 | n3"), page.texts(".band.bad"));
        assertEquals(List.of("singleton job", "singleton job"), page.texts(".band.runs"));
        assertEquals(page.count("#incident-story li"), page.count(".pin"));
        page.screenshot(SCREENSHOTS.resolve("timeline.png"));
        page.evaluate("document.querySelector('.band.bad').click()");
        assertTrue(page.text(".row.selected").contains("partition"), page.text(".row.selected"));
        page.size(390, 900);
        assertTrue(page.overflow() <= 0);
        page.screenshot(SCREENSHOTS.resolve("timeline-narrow.png"));
    }
}

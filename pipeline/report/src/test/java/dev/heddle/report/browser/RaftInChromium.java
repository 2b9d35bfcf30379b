package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests the pages that the command line writes for the shortest known raft-45 schedule and for a Raft search. The
 * script .ci/page-tests generates the pages and passes their location.
 */
class RaftInChromium extends Browsing {
    private static final Pattern REPEATED = Pattern.compile("(n\\d) got the same message from (n\\d) before, at .*");

    private static Path written(String name) {
        String directory = System.getProperty("heddle.pages");
        assertNotNull(directory, "run .ci/page-tests, which writes the pages that are looked at here");
        return Path.of(directory, name);
    }

    @Test
    void itOpensAtTheGrantThatCountsTwice() throws IOException {
        Page page = opened(1280, 800, written("raft-45.html"));
        assertEquals("election-safety is violated", page.text("h1"));
        assertTrue(page.texts(".told text").stream().anyMatch(label -> label.startsWith("VoteReply")));
        assertEquals(2, page.count(".violator"));
        page.screenshot(SCREENSHOTS.resolve("raft-45-explanation.png"));
        List<Integer> told = page.rows(".line");
        page.click("#all");
        int step = page.rows(".row:has(.badge.wrong)").get(0);
        assertTrue(told.contains(step), told::toString);
        assertTrue(page.text("#position").startsWith(step + " / "), page.text("#position"));
        assertEquals(List.of(step), page.rows(".row.selected"));
        assertEquals("It first goes wrong here", page.text(".card.wrong h3"));
        assertTrue(page.text(".card.wrong").contains("With raft-45"), page.text(".card.wrong"));
        assertTrue(page.texts(".card.wrong tbody tr.differs th").containsAll(List.of("role", "votes")),
                () -> page.texts(".card.wrong tbody tr.differs th").toString());
        Matcher repeated = REPEATED.matcher(page.text(".again"));
        assertTrue(repeated.matches(), page.text(".again"));
        assertTrue(page.texts("#inspector h3").contains(repeated.replaceFirst("The message $2 → $1")));
        assertTrue(page.text("#inspector .contents").startsWith("VoteReply{"), page.text("#inspector .contents"));
        page.screenshot(SCREENSHOTS.resolve("raft-45.png"));
    }

    @Test
    void theSearchPageShowsItsCoverage() throws IOException {
        Page page = opened(1400, 900, written("raft-raft-46-1/index.html"));
        List<String> titles = page.texts("h2");
        assertTrue(titles.containsAll(List.of("Properties", "Faults")), titles::toString);
        List<String> rows = page.texts("tbody th");
        assertTrue(rows.containsAll(List.of("election-safety", "crash")), rows::toString);
        assertEquals(List.of(), page.unreadable());
        assertTrue(page.overflow() <= 0);
        page.screenshot(SCREENSHOTS.resolve("raft-search.png"));
        page.prefer("dark");
        assertEquals(List.of(), page.unreadable());
        page.size(400, 900);
        assertTrue(page.overflow() <= 0);
        page.screenshot(SCREENSHOTS.resolve("raft-search-narrow.png"));
    }
}

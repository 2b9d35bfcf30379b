package dev.heddle.report.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.report.page.SummaryPage.Heading;
import dev.heddle.report.page.SummaryPage.Result;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SummaryPageTest {
    private static String page(Map<String, String> files, Result... results) {
        Section table = new Section.Table("Strategies", List.of("strategy", "finds"), List.of(List.of("random", "3")));
        return new SummaryPage(
                new Heading("1,024 executions", "A headline", SummaryPage.Progress.of(results.length == 0)),
                List.of(results),
                List.of(new Section.Links("Schedules", files), table)).html();
    }

    @Test
    void violationsLinkToTheirPages() {
        String page = page(Map.of("found.schedule", "found: 20 deliveries"),
                new Result("failed", "election-safety", "report.html", "n1 and n2", "execution 12", List.of("1.")),
                new Result("failed", "log-matching", null, "n3", "", List.of()));

        for (String part : List.of("<h1>A headline</h1>", "1,024 executions", "<summary>execution 12</summary>",
                "<b><a href=\"report.html\">election-safety</a></b> n1 and n2", "<b>log-matching</b>",
                "found: 20 deliveries, <a href=\"found.schedule\"><code>found.schedule</code></a>",
                "<th scope=\"row\">random</th><td>3</td>", "script-src 'sha256-")) {
            assertTrue(page.contains(part), part);
        }
    }

    @Test
    void aPassShowsNoViolations() {
        assertTrue(page(Map.of()).contains("<body class=\"summary passed\">"));
        assertFalse(page(Map.of()).contains("<li "));
    }

    @Test
    void contentsAreEscaped() {
        String page = page(Map.of("&\"", "<i>"), new Result(
                "failed", "<i>", "x\" onclick=\"y", "</p><script>alert('1')</script>@sections@", "", List.of()));

        assertFalse(page.contains("<script>alert"), page);
        assertFalse(page.contains("<i>"), page);
        assertTrue(page.contains("href=\"x&quot; onclick=&quot;y\""), page);
        assertTrue(page.contains("<a href=\"&amp;&quot;\"><code>&amp;&quot;</code></a>"), page);
        assertEquals(1, page.split("<table", -1).length - 1);
    }

    @Test
    void bidirectionalControlsAreShownAsEscapes() {
        assertTrue(page(Map.of(), new Result("failed", "a", null, "n1\u202e", "", List.of())).contains("n1\\u202e"));
    }
}

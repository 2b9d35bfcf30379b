package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.report.Courier;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Explanation.Line;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the explanation at the top of a report. The explanations are written by hand, so the narrator's words do not
 * matter.
 */
class ExplanationInChromium extends Browsing {
    private static final String HOSTILE = "</script><img src=x onerror=alert(1)>";
    private static final List<Line> FAILING = List.of(
            new Line(1, "", "n1", "n1 opens", "", false),
            line(2, "c1", "c1 orders", ""),
            line(3, "clerk", "clerk packs", "Desk.java:10"),
            line(4, "porter", "porter leaves", "Porter.java:7"),
            line(5, "c1", "c1 orders again", ""),
            line(6, "clerk", "clerk gives up", "Desk.java:150"));
    private static final List<Line> PASSING = List.of(
            line(2, "c1", "c1 orders", ""),
            line(3, "clerk", "clerk packs", "Desk.java:10"),
            line(4, "c1", "c1 orders again", ""),
            line(5, "porter", "porter leaves", "Porter.java:7"),
            line(7, "clerk", "clerk packs", "Desk.java:10"));

    @TempDir
    private Path directory;

    private static Line line(int step, String actor, String text, String place) {
        return new Line(step, "", actor, text, place, true);
    }

    private static Explanation explanation(List<Line> failing, List<Line> passing) {
        return new Explanation("load", failing, passing, Explanation.Conclusion.of("The end."));
    }

    private static List<String> source(String file) {
        return IntStream.rangeClosed(1, file.equals("Desk.java") ? 200 : 0).mapToObj(i -> HOSTILE).toList();
    }

    private Page opened(Explanation explanation) throws IOException {
        SpaceTime diagram = Courier.of(1).followed(NetworkKind.FIFO, "boot n1", "command c1 -> n1 red",
                "deliver c1 -> n1 red #1", "fire n1 Alarm #1", "command c1 -> n1 blue", "deliver c1 -> n1 blue #1");
        List<RecordedExecution> executions = List.of(
                RecordedExecution.of("minimized", diagram, explanation, ExplanationInChromium::source),
                RecordedExecution.of("found", diagram, Explanation.NONE, ExplanationInChromium::source));
        String html = new ReportPage(executions, "replay it", null).html();
        return opened(1400, 900, Files.writeString(directory.resolve("report.html"), html));
    }

    private boolean inSight(String selector) {
        return (Boolean) page().evaluate("(e => { const box = e.getBoundingClientRect(); return e.contains("
                + "document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)); })"
                + "(document.querySelector('" + selector + "'))").value();
    }

    @Test
    void alignsBothExecutionsAndMarksTheirDifferences() throws IOException {
        Page page = opened(explanation(FAILING, PASSING));
        assertEquals(List.of("c1", "clerk", "porter"), page.texts(".failing .actor"));
        assertEquals(List.of("2,2", "3,3", "4,", "5,4", ",5", "6,7"), page.evaluate(
                "[...document.querySelectorAll('.pairing:not(.heads)')]"
                        + ".map(row => [...row.children].map(line => line.dataset.step).join())")
                .value());
        assertEquals(List.of(4, 5), page.rows(".line.moved"));
        assertEquals(List.of(6, 7), page.rows(".line.differs"), "a repeated line has not moved");
        assertTrue(inSight("#ending") && inSight(".passing.differs"));
        assertReadable("explanation");
    }

    @Test
    void showsTheSourceOfTheSelectedStepOnEitherSide() throws IOException {
        Page page = opened(explanation(FAILING, PASSING));
        assertEquals("150" + HOSTILE, page.text("#code mark"));
        assertTrue(inSight("#code mark"));
        page.click(".failing.moved");
        assertEquals("4 / 6", page.text("#position"));
        assertEquals("The source of Porter.java:7 was not found.", page.text("#code p"));
        page.click(".passing.differs");
        assertEquals("Step 7 of the passing execution: Desk.java:10", page.text("#code h3"));
        assertEquals("4 / 6", page.text("#position"));
    }

    @Test
    void arrowKeysFollowOneSideOfTheExplanation() throws IOException {
        Page page = opened(explanation(FAILING, PASSING));
        page.click(".passing.moved");
        page.press("ArrowDown");
        assertEquals(List.of(7), page.rows(".line:focus[aria-current=true]"));
        page.click(".failing.moved");
        page.press("ArrowUp");
        assertEquals("3 / 6", page.text("#position"));
    }

    @Test
    void theDiagramHasTheSentencesAndActorsOfTheExplanation() throws IOException {
        Page page = opened(explanation(FAILING, List.of()));
        assertEquals(0, page.count(".passing, .line.differs"));
        assertEquals(FAILING.stream().map(Line::text).toList(), page.texts(".row .words"));
        assertEquals(List.of("c1", "n1", "clerk", "porter"), page.texts(".name title"));
        page.press("p");
        assertEquals("3 / 6", page.text("#position"));
    }

    @Test
    void aExplanationMayHaveOnlyAnEndingOrNothing() throws IOException {
        Page page = opened(explanation(List.of(), List.of()));
        assertEquals(List.of("The end."), page.texts("#explanation:not([hidden]) > :not([hidden])"));
        page.click("#executions label:nth-of-type(2)");
        assertEquals(1, page.count("#explanation[hidden]"));
    }

    @Test
    void hostileContentsAreEscaped() throws IOException {
        List<Line> lines = List.of(line(3, HOSTILE, HOSTILE, HOSTILE + ":1"));
        Page page = opened(new Explanation(HOSTILE, lines, lines, Explanation.Conclusion.of(HOSTILE)));
        assertTrue(page.text(".line").contains(HOSTILE));
        assertEquals(0, page.count("img"));
    }
}

package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.report.Courier;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Explanation.Conclusion;
import dev.heddle.report.explanation.Explanation.Line;
import dev.heddle.report.explanation.Explanation.Link;
import dev.heddle.report.explanation.Explanation.Mark;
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
    private static final Link PLAIN = new Link(0, "", "", Mark.PLAIN);
    private static final List<Line> FAILING = List.of(
            new Line(1, "", "n1", "n1 opens", "", "", false, PLAIN),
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
            new Line(7, "", "clerk", "clerk packs", "Desk.java:10", "Desk.java:10", true,
                    new Link(4, "c1", "blue", Mark.DIVERGENCE)));

    @TempDir
    private Path directory;

    private static Line line(int step, String actor, String text, String place) {
        return new Line(step, "", actor, text, place, place, true, PLAIN);
    }

    private static Line linked(int step, String actor, Link link) {
        return new Line(step, "", actor, "something happens", "", "", true, link);
    }

    private static Explanation explanation(List<Line> failing, List<Line> passing) {
        return new Explanation("load", failing, passing, new Conclusion(List.of("The end."), true, null, 6));
    }

    private static List<String> source(String file) {
        return IntStream.rangeClosed(1, file.equals("Desk.java") ? 200 : 0).mapToObj(i -> HOSTILE).toList();
    }

    private Page opened(Explanation explanation) throws IOException {
        SpaceTime diagram = Courier.of(1).followed(NetworkKind.FIFO, "boot n1", "command c1 -> n1 red",
                "deliver c1 -> n1 red #1", "fire n1 Alarm #1", "command c1 -> n1 blue", "deliver c1 -> n1 blue #1");
        return opened(explanation, diagram);
    }

    private Page opened(Explanation explanation, SpaceTime diagram) throws IOException {
        List<RecordedExecution> executions = List.of(
                RecordedExecution.of("minimized", diagram, explanation, ExplanationInChromium::source),
                RecordedExecution.of("found", diagram, Explanation.NONE, ExplanationInChromium::source));
        String html = new ReportPage(executions, "replay it", null).html();
        return opened(1280, 800, Files.writeString(directory.resolve("report.html"), html));
    }

    private boolean inSight(String selector) {
        return (Boolean) page().evaluate("(e => { const box = e.getBoundingClientRect(); return e.contains("
                + "document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)); })"
                + "(document.querySelector('" + selector + "'))").value();
    }

    @Test
    void opensOnTheFailingExecutionWithThePassingOneAClickAway() throws IOException {
        Page page = opened(explanation(FAILING, PASSING));
        assertEquals(List.of("c1", "clerk", "porter"), page.texts(".group > :not([hidden])"));
        assertEquals(List.of(2, 3, 4, 5, 6), page.rows(".line"));
        assertEquals(List.of(6), page.rows(".line.decisive"));
        assertTrue(inSight("#ending") && inSight(".outcome") && inSight(".line.decisive"));
        assertReadable("explanation");
        page.click("#passing");
        assertEquals(List.of(2, 3, 4, 5, 7), page.rows(".line"));
        assertEquals(List.of(7), page.rows(".line.decisive"));
        assertEquals(List.of(2, 7), page.rows(".line:has(.gap)"));
        assertEquals(List.of("c1 → clerk blue"), page.texts(".arrow title"));
        assertReadable("passing");
    }

    @Test
    void drawsMessagesCausesLossesAndFaults() throws IOException {
        SpaceTime diagram = Courier.of(2).followed(NetworkKind.FIFO, "boot n1", "boot n2", "command c1 -> n1 red",
                "deliver c1 -> n1 red #1", "fire n1 Alarm #1", "crash n2");
        Page page = opened(explanation(List.of(
                linked(4, "n1/desk", new Link(0, "c1", "red", Mark.PLAIN)),
                linked(5, "task 2 of n1/desk", new Link(4, "", "", Mark.ABSENCE)),
                linked(6, "n2", new Link(0, "", "", Mark.FAULT))), List.of()), diagram);
        assertEquals(List.of("c1", "n1", "desk", "task 2 of desk", "n2"), page.texts(".group > :not([hidden])"));
        assertEquals(List.of("c1 → n1/desk red"), page.texts(".direct title"));
        assertEquals(List.of("n1/desk → task 2 of n1/desk"), page.texts(".indirect title"));
        assertEquals(List.of("n1/desk → n2 Parcel"), page.texts(".arrow.lost title"));
        assertTrue(page.text(".reply title").startsWith("n1/desk → c1"));
        assertEquals(2, page.count(".symbol:is(.is-fault, .is-absence) path"));
        assertReadable("arrows");
    }

    @Test
    void showsTheSourceOfTheSelectedStepOnEitherSide() throws IOException {
        Page page = opened(explanation(FAILING, PASSING));
        assertEquals("150" + HOSTILE, page.text("#code mark"));
        assertTrue(inSight("#code mark"));
        page.click(".line:nth-child(3)");
        assertEquals("The source of Porter.java:7 was not found.", page.text("#code p"));
        page.click("#passing");
        assertEquals("Source Desk.java:10, step 7", page.text("#code h2"));
        page.click("#all");
        assertEquals("4 / 6", page.text("#position"));
    }

    @Test
    void showsNoSourceIfNoStepIsDecisive() throws IOException {
        Page page = opened(new Explanation("load", FAILING, List.of(), Conclusion.of("The end.")));
        assertEquals(1, page.count("#code[hidden]"));
    }

    @Test
    void keysFollowOneSideOfTheExplanationAndSwitchTabs() throws IOException {
        Page page = opened(explanation(FAILING, PASSING));
        page.press("2");
        page.press("ArrowUp");
        assertEquals(List.of(5), page.rows(".line:focus[aria-current=true]"));
        page.press("1");
        page.press("Home");
        page.press("ArrowDown");
        page.click("#passing");
        page.press("ArrowRight");
        assertEquals("3 / 6", page.text("#position"));
    }

    @Test
    void theDiagramHasTheSentencesAndActorsOfTheExplanation() throws IOException {
        Page page = opened(explanation(FAILING, List.of()));
        assertEquals(1, page.count("#passing[hidden]"));
        page.click("#all");
        assertEquals(FAILING.stream().map(Line::text).toList(), page.texts(".row .words"));
        assertEquals(List.of("c1", "n1", "clerk", "porter"), page.texts(".name title"));
        page.press("p");
        assertEquals("3 / 6", page.text("#position"));
    }

    @Test
    void aExplanationMayHaveOnlyAnEndingOrNothing() throws IOException {
        Page page = opened(explanation(List.of(), List.of()));
        assertEquals(List.of("The end."), page.texts("#explanation:not([hidden]) p"));
        page.click("#executions label:nth-of-type(2)");
        assertEquals(1, page.count("#explanation[hidden]"));
    }

    @Test
    void hostileContentsAreEscaped() throws IOException {
        List<Line> lines =
                List.of(new Line(3, "", HOSTILE, HOSTILE, HOSTILE, HOSTILE, true,
                        new Link(0, "c1", HOSTILE, Mark.PLAIN)));
        Page page = opened(new Explanation(HOSTILE, lines, lines, Conclusion.of(HOSTILE)));
        assertTrue(page.text(".line").contains(HOSTILE));
        assertEquals(0, page.count("img"));
    }
}

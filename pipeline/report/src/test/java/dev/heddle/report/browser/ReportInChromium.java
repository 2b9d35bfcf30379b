package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome.Violated;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.report.Courier;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.FirstDifference;
import dev.heddle.report.page.RecordedExecution;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the report page in a browser: its contents, even malicious ones, and navigation. */
class ReportInChromium extends CourierReports {
    private static final String SHOWN = "document.getElementById('search').checkVisibility()";

    @Test
    void linksToTheSearchIfThereIsOne() throws IOException {
        explanation();
        assertEquals(false, page.evaluate(SHOWN).value());
        opened(390, 900, "index.html", recorded("minimized", EXPLANATION));
        assertEquals(true, page.evaluate(SHOWN).value());
        assertTrue(page.overflow() <= 0, () -> "it is wider than the window by " + page.overflow());
        for (String scheme : List.of("light", "dark")) {
            page.prefer(scheme);
            assertEquals(List.of(), page.unreadable(), scheme);
            page.screenshot(SCREENSHOTS.resolve("of-a-search-" + scheme + ".png"));
        }
        page.press("Tab");
        assertEquals("search", page.evaluate("document.activeElement.id").text());
        assertTrue(page.evaluate("document.activeElement.href").text().endsWith("/index.html"));
    }

    @Test
    void showsTheViolationAndOpensAtTheFirstWrongStep() throws IOException {
        explanation();
        assertEquals("load is violated", page.text("h1"));
        assertEquals("n2 has three parcels", page.text("#detail"));
        assertEquals("It first goes wrong at step 11: n2 gets Parcel{red} from n1.", page.text("#first"));
        assertEquals("11 / 19", position());
        assertEquals("It first goes wrong here", page.text(".card.wrong h3"));
        assertEquals("parcels121", page.text(".card.wrong tbody tr.differs"));
        assertEquals("n2 got the same message from n1 before, at step 6.", page.text(".again"));
        assertEquals("./heddle replay 'it''s'.schedule", page.text("#replay"));
        page.screenshot(SCREENSHOTS.resolve("wide-light.png"));
    }

    @Test
    void omitsTheTableIfOnlySentMessagesDiffer() throws IOException {
        Map<String, String> right = new TreeMap<>(Map.of("parcels", "0", "last", "none"));
        opened(1400, 900, recorded("minimized", EXPLANATION, new FirstDifference(PASSED_ON, "the-bug",
                "sends Parcel{red} to n2", "nothing changes", right)));
        assertEquals("It first goes wrong here", page.text(".card.wrong h3"));
        assertEquals(true, page.evaluate("document.querySelector('.card.wrong table') === null").value());
    }

    @Test
    void supportsKeyboardNavigation() throws IOException {
        explanation();
        page.press("ArrowDown");
        assertEquals("12 / 19", position());
        page.press("ArrowUp");
        page.press("ArrowUp");
        assertEquals("10 / 19", position());
        page.press("End");
        assertEquals("19 / 19", position());
        page.press("ArrowDown");
        assertEquals("19 / 19", position());
        page.press("p");
        assertEquals("15 / 19", position());
        page.press("n");
        assertEquals("19 / 19", position());
        page.press("Home");
        assertEquals("1 / 19", position());
        page.press("w");
        assertEquals("11 / 19", position());
        page.press("v");
        assertEquals("19 / 19", position());
        assertEquals("Step 19: n2 gets Parcel{blue} from n1", page.text("#spoken"));
    }

    @Test
    void supportsPointerAndSliderNavigation() throws IOException {
        explanation();
        page.click("#row-5");
        assertEquals("5 / 19", position());
        page.click("#forth");
        assertEquals("6 / 19", position());
        page.click("#to-first");
        assertEquals("1 / 19", position());
        page.evaluate("document.getElementById('slider').focus()");
        page.press("End");
        assertEquals("19 / 19", position());
        page.click(".node .link");
        assertNotEquals("19 / 19", position());
    }

    @Test
    void theCausalPastAndFutureOfAStepStandOut() throws IOException {
        explanation();
        page.click("#row-6");
        assertEquals(List.of(1, 2, 4, 5), page.rows(".row.past"));
        assertEquals(List.of(11, 15, 19), page.rows(".row.future"));
        assertEquals(List.of(6), page.rows(".row.selected"));
        assertTrue(page.rows(".row.beside").contains(7));
        assertEquals("↑", page.text("#row-5 .sign"));
        assertEquals("↓", page.text("#row-11 .sign"));
        assertEquals(1, page.count("svg .message.chosen"));
    }

    @Test
    void hoveringOverAnArrowShowsItsMessageAndClickingSelectsIt() throws IOException {
        explanation();
        page.click("#row-1");
        double[] at = page.middle("svg .message.delivered[data-message=\"4\"] .shaft");
        page.move(at[0], at[1]);
        assertEquals("n1 → n2  Parcel{red}", page.text("#tip:not([hidden])"));
        assertEquals(List.of(1, 4), page.rows(".row.past"));
        page.move(5, 5);
        assertTrue((Boolean) page.evaluate("document.getElementById('tip').hidden").value());
        assertEquals(List.of(), page.rows(".row.past"));
        page.click(at[0], at[1]);
        assertEquals("6 / 19", position());
        assertEquals("The message n1 → n2", page.text("#inspector .card h3"));
        assertEquals("Parcel{red}", page.text("#inspector .contents"));
    }

    @Test
    void showsEveryNodesStateNextToTheStep() throws IOException {
        explanation();
        assertEquals(3, page.count(".node"));
        assertEquals("parcels1 → 211", page.text(".node.acted .changed"));
        assertEquals("n3down", page.text(".node.out h4"));
        page.press("End");
        assertEquals("n2load", page.text(".node.guilty h4"));
        assertEquals("load is violated here", page.text(".card.broken h3"));
        page.press("Home");
        assertEquals(2, page.count(".node.out"));
    }

    @Test
    void faultsAreMarked() throws IOException {
        explanation();
        assertEquals(1, page.count("svg .band.fault"));
        assertEquals(3, page.count("svg .cut-bar"));
        assertEquals(1, page.count("svg .life.down"));
        assertEquals(1, page.count("svg .message.lost .lost-mark"));
        assertEquals(3, page.count("svg .message.answer") - 1);
    }

    @Test
    void foundAndMinimizedAreBothThere() throws IOException {
        opened(1400, 900, recorded("minimized", EXPLANATION), recorded("found", EXPLANATION.subList(0, 9)));
        assertEquals("minimized: 19 steps · found: 9 steps",
                page.text("#sizes"));
        page.click("#executions label:nth-of-type(2)");
        assertEquals("9 / 9", position());
        assertEquals("No violation", page.text("h1"));
        assertTrue((Boolean) page.evaluate("document.getElementById('first').hidden").value());
        page.click("#executions label:nth-of-type(1)");
        assertEquals("11 / 19", position());
    }

    @Test
    void aLinkCanNameTheStepAtWhichItOpens() throws IOException {
        opened(1400, 900, recorded("minimized", EXPLANATION), recorded("found", EXPLANATION.subList(0, 9)));
        page.openAt(directory.resolve("report.html"), 5);
        assertEquals("5 / 19", position());
        page.click("#executions label:nth-of-type(2)");
        assertEquals("9 / 9", position());
    }

    @Test
    void aSentRecordIsNamedByItsClass() throws IOException {
        opened(1400, 900, recorded("found", List.of("boot n1", "command c1 -> n1 Order[id=1, item=tea]")));
        assertEquals("sends Order to n1", page.text(".sent .link"));
    }

    @Test
    void anExecutionWithoutStepsHasNothingToSelect() throws IOException {
        opened(1400, 900, recorded("found", List.of()));
        page.press("n");
        page.press("End");
        assertEquals("No violation", page.text("h1"));
    }

    @Test
    void hostileContentsAreEscaped() throws IOException {
        String hostile =
                "</script><script>window.hacked=1</script><img src=x onerror=window.hacked=2>\"'`${1}<!--\u2028\u0000";
        String huge = "<b>" + "x".repeat(1_000_000);
        List<String> lines = new ArrayList<>(List.of("boot n1", "boot n2", "boot n3"));
        for (String text : List.of(hostile, huge)) {
            lines.add("command c1 -> n1 " + Escapes.escape(text));
        }
        lines.add("deliver c1 -> n1 " + Escapes.escape(hostile) + " #1");
        lines.add("deliver n1 -> n2 " + Escapes.escape("Parcel{" + hostile + "}") + " #1");
        opened(1400, 900, recorded(hostile, lines));
        page.press("Home");
        for (int i = 1; i < lines.size(); i++) {
            page.press("ArrowDown");
        }
        assertEquals(lines.size() + " / " + lines.size(), position());
        assertEquals("Parcel{" + hostile + "}", page.text("#inspector .contents"));
        assertEquals("undefined", page.evaluate("typeof window.hacked").text());
        assertEquals(0, page.count("body img, body b:not(.past):not(.future)"));
    }

    @Test
    void ifSomethingNeverHappenedItOpensAtTheLastChange() throws IOException {
        Violation violation = Violation.of("progress", List.of("n2"), "n2 never gets blue");
        SpaceTime diagram =
                Courier.of(3).recorded(NetworkKind.FIFO, EXPLANATION.subList(0, 12), new Violated(violation, true));
        opened(1400, 900, RecordedExecution.of("minimized", diagram, Explanation.NONE, file -> List.of()));
        assertEquals("The last change to n2 is at step 11: n2 gets Parcel{red} from n1.", page.text("#first"));
        assertEquals("11 / 12", position());
        assertEquals("last change", page.text(".row.selected .badge.broken"));
        assertEquals("Nothing after this step changes n2", page.text(".card.broken h3"));
        page.press("End");
        assertEquals("progress did not become true in time", page.text(".card.broken h3"));
    }

    @Test
    void isAccessibleByScreenReaderAndKeyboard() throws IOException {
        explanation();
        page.press("Tab");
        assertEquals("theme", page.evaluate("document.activeElement.id").text());
        assertNotEquals("none", page.evaluate("getComputedStyle(document.activeElement).outlineStyle").text());
        assertEquals("row-11",
                page.evaluate("document.getElementById('scroll').getAttribute('aria-activedescendant')").text());
        assertEquals("true", page.evaluate("document.getElementById('row-11').getAttribute('aria-selected')").text());
        List<?> nameless = (List<?>) page.evaluate("[...document.querySelectorAll('button, input, [role=listbox]')]"
                + ".filter(e => !(e.getAttribute('aria-label') || /[a-z]/i.test(e.textContent) || e.closest('label')))"
                + ".filter(e => !e.matches('.link')).map(e => e.id)").value();
        assertEquals(List.of(), nameless);
    }

    @Test
    void theReplayCommandIsCopied() throws IOException {
        explanation();
        page.click("#copy");
        page.await("document.getElementById('copy').textContent !== 'Copy'");
        assertEquals("Copied", page.text("#copy"));
    }
}

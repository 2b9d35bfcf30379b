package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.report.junit.TestReport;
import dev.heddle.report.junit.TestReport.Case;
import dev.heddle.report.junit.TestReport.Status;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.TestCase;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** Reports are well-formed regardless of message contents. */
class TestReportTest {
    private static final String HOSTILE = "a <b> & \"c\" \u0000 \ud800 | ]]>\n\tend";

    private static final TestReport REPORT = new TestReport("com.example.S", List.of(
            new Case("holds", 1.25, Status.PASSED, "", ""),
            new Case("breaks", 0.5, Status.FAILED, HOSTILE, HOSTILE),
            new Case("throws", 0, Status.ERROR, "no", ""),
            new Case("stale", 0, Status.SKIPPED, "old", "")));

    @Test
    void writesXmlInTheFormatThatCiReads() throws Exception {
        Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(new ByteArrayInputStream(REPORT.xml().getBytes(StandardCharsets.UTF_8)))
                .getDocumentElement();
        assertEquals("testsuite", suite.getTagName());
        assertEquals("4 1 1 1 1.750", String.join(" ", suite.getAttribute("tests"), suite.getAttribute("failures"),
                suite.getAttribute("errors"), suite.getAttribute("skipped"), suite.getAttribute("time")));
        Element failure = (Element) suite.getElementsByTagName("failure").item(0);
        assertEquals("a <b> & \"c\" ? ? | ]]>\n\tend", failure.getAttribute("message"));
        assertEquals("a <b> & \"c\" ? ? | ]]>\n\tend", failure.getTextContent());
        assertEquals("com.example.S", ((Element) failure.getParentNode()).getAttribute("classname"));
    }

    @Test
    void theSummaryHasARowForEachCase() {
        String markdown = REPORT.markdown();
        assertTrue(markdown.contains("| failed | breaks | a &lt;b> & \"c\" \u0000 \ud800 \\| ]]> \tend |\n"), markdown);
        assertTrue(markdown.contains("| skipped | stale | old |\n"), markdown);
    }

    @Test
    void aCaseHasTheStatusThatTheRunnerGaveIt() {
        assertEquals(new Case("a", 0, Status.SKIPPED, "stale", "one\ntwo"),
                inReport(CaseResult.skipped("stale", List.of("one", "two"))));
        assertEquals(new Case("a", 0, Status.ERROR, "the search checked nothing", ""),
                inReport(CaseResult.invalid(new Problem.Mistake("the search checked nothing"))));
    }

    private static Case inReport(CaseResult result) {
        return new TestCase("a", Optional.empty(), 0, result).inReport();
    }

    @Test
    void aMessageCannotAddMarkup() {
        String text = "a\n```\r# heading\n![x](y)";
        String markdown = new TestReport("S", List.of(new Case("c", 0, Status.FAILED, text, text))).markdown();
        assertTrue(markdown.contains("| a \\`\\`\\` \\# heading !\\[x](y) |\n"), markdown);
        assertTrue(markdown.contains("\n\n    a\n    ```\n    # heading\n    ![x](y)\n\n</details>"), markdown);
    }
}

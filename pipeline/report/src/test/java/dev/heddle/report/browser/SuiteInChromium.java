package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.report.page.SummaryPage;
import dev.heddle.report.page.SummaryPage.Heading;
import dev.heddle.report.page.SummaryPage.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page of a suite in a browser. */
class SuiteInChromium extends Browsing {
    private static final String HOSTILE = "\"'></pre><img src=x onerror=alert(1)>@script@%s";
    private static final String SHOWN = ".results li:not([hidden]) b";

    @TempDir
    private Path directory;

    private Page suite(Result... results) throws IOException {
        String html = new SummaryPage(new Heading(HOSTILE, HOSTILE, SummaryPage.Progress.NOT_PASSED), List.of(results),
                List.of()).html();
        return opened(1400, 900, Files.writeString(directory.resolve("index.html"), html));
    }

    @Test
    void filtersByTextAndOutcome() throws IOException {
        Page page = suite(new Result("flaky", "Cart#adds", "adds.html", "fails", "a late reply", List.of("1. sends")),
                new Result("passed", "Cart#empties", null, "", "", List.of()),
                new Result("passed", "Bank#pays", null, "", "", List.of()));
        assertEquals(List.of("1 flaky", "2 passed"), page.texts("label"));
        assertEquals(List.of("a late reply"), page.texts("summary"));
        assertReadable("suite");
        page.click("#filter");
        page.evaluate("document.execCommand('insertText', false, 'CART')");
        assertEquals(List.of("Cart#adds", "Cart#empties"), page.texts(SHOWN));
        page.evaluate("document.execCommand('insertText', false, ' late')");
        assertEquals(List.of("Cart#adds"), page.texts(SHOWN));
        page.click("[value=flaky]");
        assertEquals(List.of(), page.texts(SHOWN));
        assertEquals("0 of 3 shown", page.text("#shown"));
    }

    @Test
    void hostileContentsAreEscaped() throws IOException {
        Page page = suite(new Result(HOSTILE, HOSTILE, HOSTILE, HOSTILE, HOSTILE, List.of(HOSTILE)));
        assertEquals(List.of(HOSTILE), page.texts(SHOWN));
        assertEquals(0, page.count("img"));
    }
}

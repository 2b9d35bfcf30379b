package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.report.page.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the report page's layout in both themes, at several widths, and on paper. */
class LayoutInChromium extends CourierReports {
    @Test
    void bothThemesAreReadable() throws IOException {
        explanation();
        String light = page.evaluate("getComputedStyle(document.body).backgroundColor").text();
        assertEquals(List.of(), page.unreadable(), "light");
        page.prefer("dark");
        assertNotEquals(light, page.evaluate("getComputedStyle(document.body).backgroundColor").text());
        assertEquals(List.of(), page.unreadable(), "dark");
        page.screenshot(SCREENSHOTS.resolve("wide-dark.png"));
        page.click("#theme");
        assertEquals(light, page.evaluate("getComputedStyle(document.body).backgroundColor").text());
        assertEquals("Dark", page.text("#theme"));
    }

    @Test
    void fitsNarrowAndWideScreens() throws IOException {
        explanation();
        for (int width : List.of(360, 700, 1000, 2400)) {
            page.size(width, 800);
            page.press("Home");
            assertTrue(page.overflow() <= 0,
                    () -> "at " + width + " it is wider than the window by " + page.overflow());
            page.screenshot(SCREENSHOTS.resolve("width-" + width + ".png"));
        }
        double beside = page.evaluate("document.getElementById('inspector').getBoundingClientRect().left"
                + " - document.getElementById('scroll').getBoundingClientRect().right").number();
        assertTrue(beside > 0, "the state stands beside the diagram where there is room");
    }

    /** On a phone the text of each step is wrapped within its row. */
    @Test
    void onAPhoneEveryStepCanBeRead() throws IOException {
        explanation();
        page.size(390, 900);
        for (String scheme : List.of("light", "dark")) {
            page.prefer(scheme);
            for (String key : List.of("Home", "End")) {
                page.press(key);
                assertEquals(List.of(), page.cutOff(), scheme + ", " + key);
                assertTrue(page.overflow() <= 0, () -> "it is wider than the window by " + page.overflow());
                assertEquals(0, page.evaluate("[...document.querySelectorAll('.row')].filter(row =>"
                        + " row.querySelector('.text').offsetHeight > row.offsetHeight).length").number());
            }
            assertEquals("violation", page.text(".row.selected .badge.broken"));
            page.screenshot(SCREENSHOTS.resolve("phone-" + scheme + ".png"));
        }
    }

    @Test
    void rendersOnlyTheVisibleStepsOfALongExecution() throws IOException {
        List<String> lines = new ArrayList<>(List.of("boot n1", "boot n2", "boot n3"));
        for (int i = 1; lines.size() < 3_000; i++) {
            lines.add("command c1 -> n3 " + i);
            lines.add("deliver c1 -> n3 " + i + " #1");
            if (i % 50 == 0) {
                lines.add("reset n3 -> n1");
            }
        }
        opened(1400, 900, recorded("found", lines));
        assertTrue(position().endsWith(" / 3000"), position());
        for (String key : List.of("Home", "End")) {
            page.press(key);
            int elements = page.count("*");
            assertTrue(elements < 2_000, () -> elements + " elements after " + key);
        }
        assertTrue(page.rows(".row.selected").contains(3_000), "the last step is not in sight");
        page.evaluate("document.getElementById('scroll').scrollTop = 0");
        page.settle();
        assertTrue(page.rows(".row").contains(1), "the first row is not drawn once it is scrolled to");
    }

    @Test
    void saysWhichStepsAreOmitted() throws IOException {
        List<String> lines = new ArrayList<>(List.of("boot n1", "boot n2", "boot n3"));
        for (int i = 1; lines.size() < 6_000; i++) {
            lines.add("command c1 -> n3 " + i);
        }
        opened(1400, 900, recorded("found", lines));
        assertTrue(page.text("#omissions:not([hidden])").contains("omits 1,000 of 6,000 steps"));
        assertTrue(page.text(".states p").contains("out of date"));
        page.press("Home");
        assertEquals("1,000 steps omitted", page.text(".row.selected"));
        page.press("ArrowDown");
        assertEquals("1001 / 6000", position());
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1300, 1920})
    void namesAndStepsAreComplete(int width) throws IOException {
        String html = new ReportPage(List.of(recorded("minimized", EXPLANATION)), "./heddle replay x", null).html();
        String name = "order-coordinator";
        page = opened(width, 900,
                Files.writeString(directory.resolve("names.html"), html.replaceAll("\\bn1\\b", name)));
        page.screenshot(SCREENSHOTS.resolve("names-" + width + ".png"));
        assertTrue(((List<?>) page.evaluate("[...document.querySelectorAll('.name')].map(n => n.firstChild.data)")
                .value()).contains(name));
        String boxes = "[...document.querySelectorAll('%s')].map(e => e.getBoundingClientRect())";
        assertEquals(0, page.evaluate(boxes.formatted(".name")
                + ".filter((box, i, all) => i > 0 && box.left < all[i - 1].right).length").number(), "names overlap");
        assertEquals(0, page.evaluate(boxes.formatted("#rows .text")
                + ".filter((box, i, all) => i > 0 && box.top < all[i - 1].bottom).length").number(), "steps overlap");
    }

    @Test
    void printingIncludesEveryStep() throws IOException {
        List<String> lines = new ArrayList<>(List.of("boot n1", "boot n2", "boot n3"));
        for (int i = 1; i < 200; i++) {
            lines.add("command c1 -> n3 " + i);
        }
        opened(1400, 900, recorded("found", lines));
        int inSight = page.rows(".row").size();
        page.evaluate("dispatchEvent(new Event('beforeprint'))");
        assertEquals(lines.size(), page.rows(".row").size());
        page.evaluate("dispatchEvent(new Event('afterprint'))");
        assertEquals(inSight, page.rows(".row").size());
        assertTrue(page.printed() > 10_000);
    }
}

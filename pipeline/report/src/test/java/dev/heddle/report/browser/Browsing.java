package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Shares one browser among tests, and asserts that pages have no errors and make no external requests. */
abstract class Browsing {
    static final Path SCREENSHOTS = Path.of("target/screenshots");

    private static Chromium browser;

    private Page page;
    private String file;

    @BeforeAll
    static void start() throws IOException {
        browser = Chromium.start();
    }

    @AfterAll
    static void stop() throws IOException {
        browser.close();
    }

    @AfterEach
    void nothingWentWrong() {
        assertEquals(List.of(), page.complaints());
        assertTrue(page.requests().stream().allMatch(address -> address.startsWith("file:") && address.contains(file)),
                () -> "it asked for " + page.requests());
    }

    /** Opens a file in a new page. */
    Page opened(int width, int height, Path shown) {
        file = "/" + shown.getFileName();
        page = browser.page(width, height);
        return page.open(shown);
    }

    /** Checks the current page on a desktop and a phone, in both themes, and saves screenshots under a name. */
    void assertReadable(String name) throws IOException {
        for (int width : List.of(1400, 390)) {
            page.size(width, 900);
            for (String scheme : List.of("light", "dark")) {
                page.prefer(scheme);
                assertEquals(List.of(), page.unreadable(), scheme);
                assertEquals(List.of(), page.cutOff(), "at " + width);
                assertTrue(page.overflow() <= 0, "at " + width);
                page.screenshot(SCREENSHOTS.resolve(name + "-" + width + "-" + scheme + ".png"));
            }
        }
    }

    /** Returns the current page. */
    Page page() {
        return page;
    }
}

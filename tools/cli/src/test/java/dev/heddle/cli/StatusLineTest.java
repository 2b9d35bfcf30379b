package dev.heddle.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

/** The status line shows long work, and never mixes with other output. */
class StatusLineTest {
    private static final String ERASE = "\r\u001b[J";

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final PrintStream terminal = new PrintStream(screen, true, UTF_8);
    private long nanos;
    private final StatusLine status = new StatusLine(terminal, () -> nanos);
    private final PrintStream out = status.sharedWith(terminal, UTF_8);

    @Test
    void longWorkIsShownWithItsDuration() {
        status.begins("replaying");
        status.draw();
        nanos = 3_500_000_000L;
        status.draw();
        status.clear();
        status.draw();

        assertEquals(ERASE + "replaying" + ERASE + "replaying, 3 s" + ERASE, screen.toString(UTF_8));
    }

    @Test
    void otherOutputErasesAllLinesOfTheStatus() {
        status.progress("one\ntwo");
        status.draw();
        screen.reset();

        out.print("found\n");

        assertEquals("\r\u001b[A\u001b[Jfound\n", screen.toString(UTF_8));
    }

    @Test
    void anUnfinishedLineIsNotOverwritten() {
        status.begins("replaying");
        out.print("half");
        status.draw();

        assertEquals("half", screen.toString(UTF_8));
    }
}

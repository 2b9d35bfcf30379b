package dev.heddle.cli.text;

import dev.heddle.harness.fuzz.WallClock;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Supplier;

/** A progress display of one or more lines, redrawn in place. */
public final class ProgressLine {
    private static final long EVERY_NANOS = 250_000_000L;
    private static final int WIDTH = 79;

    private final PrintStream err;
    private final boolean shown;
    private long lastNanos = WallClock.nanos();
    private int lines;

    public ProgressLine(PrintStream err, boolean shown) {
        this.err = err;
        this.shown = shown;
    }

    /** Updates the text, at most four times a second. */
    public void update(Supplier<String> text) {
        long now = WallClock.nanos();
        if (shown && now - lastNanos >= EVERY_NANOS) {
            lastNanos = now;
            draw(text.get());
        }
    }

    /** Removes the text. */
    public void clear() {
        if (lines > 0) {
            err.print(beginning());
            err.flush();
            lines = 0;
        }
    }

    private void draw(String text) {
        // A line that wraps could not be replaced.
        List<String> cut = text.lines().map(line -> line.substring(0, Math.min(WIDTH, line.length()))).toList();
        err.print(beginning() + String.join(System.lineSeparator(), cut));
        err.flush();
        lines = cut.size();
    }

    /** Returns the escape sequences that go to the beginning of the text and erase it. */
    private String beginning() {
        return "\r" + "\u001b[A".repeat(Math.max(0, lines - 1)) + "\u001b[J";
    }
}

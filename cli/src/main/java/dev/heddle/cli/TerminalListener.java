package dev.heddle.cli;

import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.SavedFind;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows the progress of a run on the terminal, and each find as soon as it is saved. */
final class TerminalListener implements RunListener {
    private static final Logger LOG = LoggerFactory.getLogger(TerminalListener.class);
    private static final long REDRAW_NANOS = 250_000_000L;
    private static final int WIDTH = 79;

    private final Output output;
    private final boolean showsProgress;
    private final Consumer<SavedFind> finds;
    private long drawnNanos = WallClock.nanos();
    private int drawnLines;

    TerminalListener(Output output, Consumer<SavedFind> finds) {
        this.output = output;
        showsProgress = Environment.hasTerminal() && !output.quiet();
        this.finds = finds;
    }

    @Override
    public void found(SavedFind find) {
        draw("");
        finds.accept(find);
    }

    @Override
    public void progress(Supplier<String> status) {
        if (showsProgress && WallClock.nanos() - drawnNanos >= REDRAW_NANOS) {
            drawnNanos = WallClock.nanos();
            draw(status.get());
        }
    }

    @Override
    public void begins(String work) {
        if (showsProgress) {
            draw(work);
        }
    }

    @Override
    public void note(String message) {
        draw("");
        output.remark(message);
    }

    @Override
    public void debug(String message) {
        LOG.debug(message);
    }

    /** Removes the progress line, before something else is printed. */
    void clear() {
        draw("");
    }

    /** Runs work and removes the progress line at its end. */
    <T> T during(Supplier<T> work) {
        try {
            return work.get();
        } finally {
            draw("");
        }
    }

    /** Replaces the progress lines. An empty status removes them. */
    private void draw(String status) {
        // A line that wraps could not be replaced.
        List<String> lines = status.lines().map(line -> line.substring(0, Math.min(WIDTH, line.length()))).toList();
        if (drawnLines > 0 || !lines.isEmpty()) {
            String erase = "\r" + "\u001b[A".repeat(Math.max(0, drawnLines - 1)) + "\u001b[J";
            output.err().print(erase + String.join(System.lineSeparator(), lines));
            output.err().flush();
            drawnLines = lines.size();
        }
    }
}

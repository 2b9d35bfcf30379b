package dev.heddle.cli;

import dev.heddle.harness.support.text.InertText;
import dev.heddle.runner.StatusDisplay;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.LongSupplier;

/**
 * The bottom lines of a terminal, which show what the program is doing. They are erased before anything else is
 * printed. Thread-safe.
 */
final class StatusLine extends StatusDisplay {
    /** The maximum line width. A longer line might wrap, and could then not be erased. */
    private static final int WIDTH = 79;
    private static final long REDRAW_MILLIS = 250;

    private final PrintStream terminal;
    private int drawnLines;
    /** True if other output has left a line unfinished. */
    private boolean withinLine;

    /** @param clock returns the time in nanoseconds */
    StatusLine(PrintStream terminal, LongSupplier clock) {
        super(clock);
        this.terminal = terminal;
    }

    /** Starts a thread that draws the status four times a second, until the process ends. */
    void keepDrawing() {
        new Timer("heddle-status", true).schedule(new TimerTask() {
            @Override
            public void run() {
                draw();
            }
        }, REDRAW_MILLIS, REDRAW_MILLIS);
    }

    @Override
    public synchronized void clear() {
        super.clear();
        erase();
    }

    /** Returns a stream that erases the status before it writes to another stream on the same terminal. */
    PrintStream sharedWith(PrintStream stream, Charset charset) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int oneByte) {
                write(new byte[] {(byte) oneByte}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                synchronized (StatusLine.this) {
                    erase();
                    stream.write(bytes, offset, length);
                    stream.flush();
                    if (length > 0) {
                        withinLine = bytes[offset + length - 1] != '\n';
                    }
                }
            }
        }, true, charset);
    }

    /** Replaces the lines on the terminal with the current status. */
    synchronized void draw() {
        List<String> lines = lines(WIDTH);
        if (!withinLine && !lines.isEmpty()) {
            replace(lines);
        }
    }

    private void erase() {
        if (drawnLines > 0) {
            replace(List.of());
        }
    }

    private void replace(List<String> lines) {
        // Moves the cursor to the start of the first drawn line, and clears the screen from there.
        String erase = "\r" + "\u001b[A".repeat(Math.max(0, drawnLines - 1)) + "\u001b[J";
        terminal.print(erase + InertText.of(String.join(System.lineSeparator(), lines)));
        terminal.flush();
        drawnLines = lines.size();
    }
}

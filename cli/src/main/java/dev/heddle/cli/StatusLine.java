package dev.heddle.cli;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The last lines of a terminal, which show what the program is doing. They are erased before anything else is printed.
 * Thread-safe.
 */
final class StatusLine {
    private static final int WIDTH = 79;
    /** Work that ends sooner is shown without its duration. */
    private static final long BRIEF_SECONDS = 2;

    private final PrintStream terminal;
    private final LongSupplier clock;
    private String status = "";
    /** The time at which the work began, or null if the status reports its own progress. */
    private Long startNanos;
    private int drawnLines;
    /** True if other output has begun a line and not ended it. */
    private boolean withinLine;
    private boolean closed;

    /** @param clock returns the time in nanoseconds */
    StatusLine(PrintStream terminal, LongSupplier clock) {
        this.terminal = terminal;
        this.clock = clock;
    }

    /** Returns a status line that shows nothing. */
    static StatusLine hidden() {
        return new StatusLine(new PrintStream(OutputStream.nullOutputStream()), () -> 0);
    }

    /** Starts a thread that draws the status four times a second, until the process ends. */
    void keepDrawing() {
        new Timer("heddle-status", true).schedule(new TimerTask() {
            @Override
            public void run() {
                draw();
            }
        }, 250, 250);
    }

    /** Shows work that reports no progress, with the seconds since it began. */
    synchronized void begins(String work) {
        status = work;
        startNanos = clock.getAsLong();
    }

    /** Shows the progress of work, which may have several lines. */
    synchronized void progress(String lines) {
        status = lines;
        startNanos = null;
    }

    /** Shows nothing until the next work begins. */
    synchronized void clear() {
        progress("");
        erase();
    }

    /** Shows nothing from now on. */
    synchronized void close() {
        closed = true;
        erase();
    }

    /** Returns a stream that erases the status before it writes to a stream of the same terminal. */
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
                    withinLine = length == 0 ? withinLine : bytes[offset + length - 1] != '\n';
                }
            }
        }, true, charset);
    }

    /** Replaces the lines on the terminal by the current status. */
    synchronized void draw() {
        if (closed || withinLine || status.isEmpty()) {
            return;
        }
        long seconds = startNanos == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - startNanos);
        String duration = seconds < BRIEF_SECONDS ? "" : ", " + seconds + " s";
        // A line that wraps could not be erased.
        List<String> lines = status.lines()
                .map(line -> line.substring(0, Math.min(WIDTH - duration.length(), line.length())) + duration).toList();
        replace(lines);
    }

    private void erase() {
        if (drawnLines > 0) {
            replace(List.of());
        }
    }

    private void replace(List<String> lines) {
        String erase = "\r" + "\u001b[A".repeat(Math.max(0, drawnLines - 1)) + "\u001b[J";
        terminal.print(erase + String.join(System.lineSeparator(), lines));
        terminal.flush();
        drawnLines = lines.size();
    }
}

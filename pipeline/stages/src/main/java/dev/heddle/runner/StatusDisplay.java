package dev.heddle.runner;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The current activity of a run, which subclasses print to a terminal or a log. Thread-safe. */
public class StatusDisplay implements AutoCloseable {
    /** The minimum duration of work for which the elapsed time is shown. */
    protected static final long BRIEF_SECONDS = 2;

    private final LongSupplier clock;
    private String text = "";
    /** The time at which the work started; empty if the work reports its own progress. */
    private OptionalLong startNanos = OptionalLong.empty();
    private boolean closed;

    /** @param clock returns the time in nanoseconds */
    protected StatusDisplay(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns a display that shows nothing. */
    public static StatusDisplay hidden() {
        return new StatusDisplay(() -> 0);
    }

    /** Shows work that reports no progress, with the elapsed seconds. */
    public synchronized void begins(String work) {
        text = work;
        startNanos = OptionalLong.of(clock.getAsLong());
    }

    /** Shows a progress message, which may span several lines. */
    public synchronized void progress(String lines) {
        text = lines;
        startNanos = OptionalLong.empty();
    }

    /** Clears the display until the next activity starts. */
    public synchronized void clear() {
        progress("");
    }

    /** Turns the display off permanently. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            clear();
        }
    }

    /** Returns the lines to show, each truncated to at most {@code width} characters. */
    protected final synchronized List<String> lines(int width) {
        if (closed) {
            return List.of();
        }
        long seconds = elapsedSeconds();
        String duration = seconds < BRIEF_SECONDS ? "" : ", " + seconds + " s";
        int room = width - duration.length();
        return text.lines().map(line -> line.substring(0, Math.min(room, line.length())) + duration).toList();
    }

    private long elapsedSeconds() {
        if (startNanos.isEmpty()) {
            return 0;
        }
        return TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - startNanos.getAsLong());
    }
}

package dev.heddle.runner;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The current activity of a run, which subclasses print to a terminal or a log. Thread-safe. */
public class StatusDisplay implements AutoCloseable {
    /** Work that ends sooner is shown without its duration. */
    protected static final long BRIEF_SECONDS = 2;

    private final LongSupplier clock;
    private String text = "";
    /** The time at which the work began, or null if the work reports its own progress. */
    private Long startNanos;
    private boolean closed;

    /** @param clock returns the time in nanoseconds */
    protected StatusDisplay(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns a status that is not shown. */
    public static StatusDisplay hidden() {
        return new StatusDisplay(() -> 0);
    }

    /** Shows work that reports no progress, with the seconds since it began. */
    public synchronized void begins(String work) {
        text = work;
        startNanos = clock.getAsLong();
    }

    /** Shows the progress of work, which may have several lines. */
    public synchronized void progress(String lines) {
        text = lines;
        startNanos = null;
    }

    /** Shows nothing until the next work begins. */
    public synchronized void clear() {
        progress("");
    }

    /** Shows nothing from now on. */
    @Override
    public synchronized void close() {
        closed = true;
        clear();
    }

    /** Returns the lines to show, each cut to at most {@code width} characters. */
    protected final synchronized List<String> lines(int width) {
        long seconds = startNanos == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - startNanos);
        String duration = seconds < BRIEF_SECONDS ? "" : ", " + seconds + " s";
        return closed ? List.of() : text.lines()
                .map(line -> line.substring(0, Math.min(width - duration.length(), line.length())) + duration).toList();
    }
}

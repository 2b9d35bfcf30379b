package dev.heddle.runner;

import dev.heddle.harness.fuzz.WallClock;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/** A status that is written to the log of a build or a test at intervals, until it is closed. */
public class StatusLog extends StatusDisplay {
    /** The usual time before the first line. */
    public static final Duration DELAY = Duration.ofSeconds(BRIEF_SECONDS);
    /** The usual time between two lines. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Timer timer = new Timer("heddle-status", true);

    /** Writes the status after a delay, and then at each interval. */
    public StatusLog(Consumer<String> log, Duration delay, Duration interval) {
        super(WallClock::nanos);
        timer.schedule(new TimerTask() {
            @Override
            public void run() {
                // No lock is held here, because a handler that hangs may block the log.
                lines(Integer.MAX_VALUE).forEach(log);
            }
        }, delay.toMillis(), interval.toMillis());
    }

    @Override
    public void close() {
        timer.cancel();
        super.close();
    }
}

package dev.heddle.runner;

import dev.heddle.harness.search.watchdog.WallClock;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/** A status that is periodically written to a build or test log until it is closed. */
public class StatusLog extends StatusDisplay {
    /** The default delay before the first line. */
    public static final Duration DELAY = Duration.ofSeconds(BRIEF_SECONDS);
    /** The default interval between lines. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Timer timer = new Timer("heddle-status", true);

    /** Writes the status after a delay, and then at regular intervals. */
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

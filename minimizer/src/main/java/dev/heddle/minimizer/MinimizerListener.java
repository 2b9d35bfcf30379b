package dev.heddle.minimizer;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A listener that receives regular progress updates, on the thread that called the minimizer. */
@FunctionalInterface
public interface MinimizerListener {
    /** The time between two updates. */
    Duration INTERVAL = Duration.ofMillis(100);

    /** A listener that does nothing. */
    MinimizerListener NONE = (best, replays) -> {};

    /**
     * @param best the smallest execution so far, or null
     * @param replays the number of candidates replayed so far
     */
    void progress(@Nullable Execution best, long replays);
}

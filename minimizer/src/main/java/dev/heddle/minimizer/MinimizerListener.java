package dev.heddle.minimizer;

/** A listener that receives progress updates about ten times a second, on the thread that called the minimizer. */
@FunctionalInterface
public interface MinimizerListener {
    /** A listener that does nothing. */
    MinimizerListener NONE = (activity, best, replays) -> {};

    /**
     * @param best the smallest execution so far, or null
     * @param replays the number of candidates replayed so far
     */
    void progress(String activity, Execution best, long replays);
}

package dev.heddle.jvm.spin;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The detector of long loops in one thread, which compares samples of its stack. Other long-running work, such as
 * Spring's startup, must not pause, because its poll count depends on what the JDK has cached.
 */
public final class LoopSampler {
    /** The number of consecutive samples with known stacks after which a thread is considered to be in a loop. */
    private static final int REPEATS_IN_LOOP = 12;
    /** The number of samples after which any work counts as a loop, such as a recursive search with a deadline. */
    private static final int MAX_SAMPLES = 2_000;
    /** The number of visits for which a source location in a long loop remains a preemption point. */
    private static final int WATCHED_VISITS = 64;

    private final Set<List<String>> stacks = new HashSet<>();
    private final Map<String, Integer> visits = new HashMap<>();
    private int samples;
    private int repeats;

    public void reset() {
        if (samples > 0) {
            stacks.clear();
            samples = 0;
            repeats = 0;
        }
    }

    public void forgetVisits() {
        if (!visits.isEmpty()) {
            visits.clear();
        }
    }

    /** Stops admitting the locations that the loop has visited. */
    public void exhaustVisits() {
        visits.replaceAll((location, count) -> WATCHED_VISITS);
    }

    /** Returns true once {@link #MAX_SAMPLES} is reached, after which any work is treated as a loop. */
    public boolean isExhausted() {
        return samples == MAX_SAMPLES;
    }

    /** Records a stack, and returns true if the thread has stopped reaching new locations. */
    public boolean sample(List<String> stack) {
        assert !isExhausted() : "an exhausted sampler takes no samples";
        samples++;
        boolean isNew = stacks.add(stack);
        repeats = isNew ? 0 : repeats + 1;
        return isRepeating();
    }

    public boolean isRepeating() {
        return repeats >= REPEATS_IN_LOOP;
    }

    /** Records a visit to a preemption point, and returns false if a long loop has exceeded the visit limit. */
    public boolean admits(String location) {
        boolean admitted = !skips(location);
        if (admitted && isRepeating()) {
            visits.put(location, visits.getOrDefault(location, 0) + 1);
        }
        return admitted;
    }

    /** Returns true if the next visit will not be {@linkplain #admits admitted}. */
    public boolean skips(String location) {
        return isRepeating() && visits.getOrDefault(location, 0) >= WATCHED_VISITS;
    }
}

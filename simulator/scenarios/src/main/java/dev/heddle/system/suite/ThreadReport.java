package dev.heddle.system.suite;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The final state of the threads that the passing tests of one execution have started.
 *
 * @param ended for each test, the {@linkplain ThreadProblem#origin origins} whose threads have all ended
 */
public record ThreadReport(List<ThreadProblem> waits, Map<String, Set<String>> ended) {
    /** The report for threads that had no chance to finish. */
    public static final ThreadReport NONE = new ThreadReport(List.of(), Map.of());
}

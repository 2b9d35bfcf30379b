package dev.heddle.maven;

import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.maven.execution.BuildFailure;
import org.apache.maven.execution.BuildSummary;
import org.apache.maven.execution.MavenExecutionResult;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.SessionData;

/**
 * The results of the {@code test} goal across a build's modules, and the remaining time. Thread-safe.
 *
 * <p>Maven loads the plugin again for each module that has other build extensions or plugin dependencies. The modules
 * therefore share only objects whose classes belong to the JDK or to Maven, and each result is kept as JSON.
 */
final class BuildResults {
    /** The modules that have finished. It is also the lock for all shared objects. */
    private final Set<String> ended;
    private final List<String> runs;
    private final Map<MavenProject, MojoFailureException> deferred;
    private final AtomicLong spentNanos;
    private final AtomicBoolean tried;

    /** Creates a view of the results of a goal. All views with the same data and goal show the same results. */
    BuildResults(SessionData data, String goal) {
        String prefix = BuildResults.class.getName() + ":" + goal + ":";
        ended = shared(data, prefix + "ended", new HashSet<>());
        runs = shared(data, prefix + "runs", new ArrayList<>());
        deferred = shared(data, prefix + "deferred", new LinkedHashMap<>());
        spentNanos = shared(data, prefix + "spentNanos", new AtomicLong());
        tried = shared(data, prefix + "tried", new AtomicBoolean());
    }

    @SuppressWarnings("unchecked")
    private static <T> T shared(SessionData data, String key, T initial) {
        // This sets the value only if there is none, so that modules which run in parallel share one object.
        data.set(key, null, initial);
        return (T) data.get(key);
    }

    /** Records a Heddle run. */
    void add(RunResult result, long nanos) {
        synchronized (ended) {
            runs.add(ResultFile.encode(result));
            spentNanos.addAndGet(nanos);
        }
    }

    /**
     * Returns the time for a module: its share of the time left over by earlier modules.
     *
     * @param sizes the size of the tests in each module where the goal runs, by module id
     */
    long nanosFor(String module, long budgetNanos, Map<String, Long> sizes) {
        synchronized (ended) {
            long rest = sizes.keySet().stream().filter(other -> !ended.contains(other)).mapToLong(sizes::get).sum();
            double share = rest == 0 ? 1 : (double) sizes.getOrDefault(module, 0L) / rest;
            return (long) (Math.max(0, budgetNanos - spentNanos.get()) * share);
        }
    }

    /**
     * Records that a module has finished. Returns true if it was the last one.
     *
     * @param expected the number of modules in which the goal runs
     */
    boolean recordEnd(String module, boolean skipped, long expected) {
        synchronized (ended) {
            if (!skipped) {
                tried.set(true);
            }
            boolean isNew = ended.add(module);
            return isNew && ended.size() == expected;
        }
    }

    /** Returns true if the goal looked for tests but found none in any module. */
    boolean isUnchecked() {
        synchronized (ended) {
            return tried.get() && runs.isEmpty();
        }
    }

    List<RunResult> all() {
        synchronized (ended) {
            return runs.stream().map(ResultFile::decode).toList();
        }
    }

    /** Records the failure of a module, after which the other modules still run. */
    void defer(MavenProject module, MojoFailureException failure) {
        synchronized (ended) {
            deferred.putIfAbsent(module, failure);
        }
    }

    /**
     * Marks the modules with deferred failures as failed, which fails the build.
     *
     * @throws MojoFailureException if the module that is still running is among them
     */
    void failDeferred(MavenExecutionResult build, MavenProject running) throws MojoFailureException {
        Map<MavenProject, MojoFailureException> failures;
        synchronized (ended) {
            failures = new LinkedHashMap<>(deferred);
        }
        MojoFailureException own = failures.remove(running);
        failures.forEach((module, failure) -> {
            BuildSummary before = build.getBuildSummary(module);
            build.addBuildSummary(new BuildFailure(module, before == null ? 0 : before.getTime(), failure));
            build.addException(new LifecycleExecutionException(
                    "tests of " + module.getArtifactId() + ": " + failure.getMessage(), null, module, failure));
        });
        if (own != null) {
            throw own;
        }
    }
}

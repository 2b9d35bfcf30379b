package dev.heddle.maven;

import java.util.HashMap;
import java.util.Map;
import org.apache.maven.execution.MavenSession;
import org.eclipse.aether.SessionData;

/** The modules of one build in which the goal {@code test} has ended. Thread-safe. */
final class CheckedModules {
    private final Map<String, End> ended = new HashMap<>();

    enum End {
        CHECKED, UNCHECKED, SKIPPED
    }

    /** Returns the only instance for a build. */
    static CheckedModules of(MavenSession session) {
        SessionData data = session.getRepositorySession().getData();
        data.set(CheckedModules.class, null, new CheckedModules());
        return (CheckedModules) data.get(CheckedModules.class);
    }

    /**
     * Records the end of a module. Returns true if it was the last one, and no module has checked a test although some
     * have tried.
     *
     * @param expected the number of modules in which the goal runs
     */
    synchronized boolean noneAfter(String module, End end, long expected) {
        ended.put(module, end);
        return ended.size() >= expected && ended.containsValue(End.UNCHECKED) && !ended.containsValue(End.CHECKED);
    }
}

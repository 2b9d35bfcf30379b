package dev.heddle.maven;

import java.util.HashSet;
import java.util.Set;
import org.apache.maven.execution.MavenSession;
import org.eclipse.aether.SessionData;

/** The modules of one build in which the goal {@code test} has ended. Thread-safe. */
final class CheckedModules {
    private final Set<String> ended = new HashSet<>();
    private boolean anyChecked;

    /** Returns the only instance for a build. */
    static CheckedModules of(MavenSession session) {
        SessionData data = session.getRepositorySession().getData();
        data.set(CheckedModules.class, null, new CheckedModules());
        return (CheckedModules) data.get(CheckedModules.class);
    }

    /**
     * Records the end of a module. Returns true if it was the last one, and no module has checked a test.
     *
     * @param expected the number of modules in which the goal runs
     */
    synchronized boolean noneAfter(String module, boolean checked, long expected) {
        ended.add(module);
        anyChecked |= checked;
        return !anyChecked && ended.size() >= expected;
    }
}

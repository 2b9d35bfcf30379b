package dev.heddle.runner.run;

import dev.heddle.loading.LoadingException;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.runner.schedule.ScenarioSources;
import dev.heddle.runner.suite.TestSource;
import dev.heddle.system.definition.ScenarioMethods;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A lookup that tells whether the scenario of a schedule still exists. It runs none of the user's code. */
public final class ScenarioLookup {
    private final RunHost host;
    private final List<Path> classPath;
    private final ScenarioSources sources;
    private final Map<String, Boolean> existing = new HashMap<>();

    /** @param schedules a schedule or a directory of schedules, which shows where the project's sources are */
    public ScenarioLookup(RunHost host, List<Path> classPath, Path schedules) {
        this.host = host;
        this.classPath = classPath;
        sources = ScenarioSources.around(schedules);
    }

    /** Returns true if a schedule's target is neither a test, nor a bundled target, nor a scenario that exists. */
    public boolean isMissing(String target) {
        if (TestSource.names(target) || host.mayBundle(target)) {
            return false;
        }
        return !existing.computeIfAbsent(target, unknown -> exists(ScenarioName.parse(target)));
    }

    private boolean exists(ScenarioName scenario) {
        try (PlainClassLoader loader = new PlainClassLoader(classPath)) {
            return isDefinedIn(loader, scenario);
        } catch (LinkageError needsLibrary) {
            return existsWithBundledLibrary(scenario);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean existsWithBundledLibrary(ScenarioName scenario) {
        try (TargetClassPath opened = TargetClassPath.open(classPath, getClass().getClassLoader())) {
            return isDefinedIn(opened.loader(), scenario);
        } catch (LinkageError | LoadingException needsOtherLibrary) {
            // The class exists, and runs with another classpath.
            return true;
        }
    }

    private boolean isDefinedIn(ClassLoader loader, ScenarioName scenario) {
        try {
            Set<String> methods = ScenarioMethods.of(Class.forName(scenario.type(), false, loader)).keySet();
            return scenario.method().isEmpty() ? !methods.isEmpty() : methods.contains(scenario.method());
        } catch (ClassNotFoundException notOnClassPath) {
            return sources.declare(scenario);
        }
    }
}

package dev.heddle.runner.run;

import dev.heddle.loading.LoadingException;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.schedule.ScenarioName;
import dev.heddle.system.definition.ScenarioMethods;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A lookup of the scenario of a schedule on a classpath. It runs none of the user's code. */
public final class ScenarioLookup {
    private final RunHost host;
    private final List<Path> classPath;
    private final Map<String, Presence> known = new HashMap<>();

    /** The results of a lookup. */
    public enum Presence {
        /** The target is a test, a bundled target, or a scenario on the classpath. */
        PRESENT,
        /** The class is there, so the scenario no longer exists. */
        NO_METHOD,
        /** The class may be gone, or on another classpath. */
        NO_CLASS
    }

    public ScenarioLookup(RunHost host, List<Path> classPath) {
        this.host = host;
        this.classPath = classPath;
    }

    /** Looks for a schedule's target. */
    public Presence of(String target) {
        if (target.startsWith(TestSelection.TARGET_PREFIX) || host.mayBundle(target)) {
            return Presence.PRESENT;
        }
        return known.computeIfAbsent(target, unknown -> lookUp(ScenarioName.parse(target)));
    }

    private Presence lookUp(ScenarioName scenario) {
        try (PlainClassLoader loader = new PlainClassLoader(classPath)) {
            return lookUp(scenario, loader);
        } catch (LinkageError needsLibrary) {
            return lookUpWithBundledLibrary(scenario);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Presence lookUpWithBundledLibrary(ScenarioName scenario) {
        try (TargetClassPath opened = TargetClassPath.open(classPath, getClass().getClassLoader())) {
            return lookUp(scenario, opened.loader());
        } catch (LinkageError | LoadingException needsOtherLibrary) {
            // The class exists, and runs with another classpath.
            return Presence.PRESENT;
        }
    }

    private static Presence lookUp(ScenarioName scenario, ClassLoader loader) {
        try {
            Set<String> methods = ScenarioMethods.of(Class.forName(scenario.type(), false, loader)).keySet();
            boolean hasMethod = scenario.method().isEmpty() ? !methods.isEmpty() : methods.contains(scenario.method());
            return hasMethod ? Presence.PRESENT : Presence.NO_METHOD;
        } catch (ClassNotFoundException notOnClassPath) {
            return Presence.NO_CLASS;
        }
    }
}

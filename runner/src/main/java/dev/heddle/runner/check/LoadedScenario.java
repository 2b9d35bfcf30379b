package dev.heddle.runner.check;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import java.nio.file.Path;
import java.util.List;

/**
 * The scenario of a test. All cases of the test share the loaded classes, as loading takes a second. They are never
 * unloaded: a thread that hangs may still use them.
 */
final class LoadedScenario implements TargetSource {
    private final String scenario;
    private final List<Path> classPath;
    private ScenarioSource source;
    private TargetFactory forReplays;

    LoadedScenario(String scenario, List<Path> classPath) {
        this.scenario = scenario;
        this.classPath = List.copyOf(classPath);
    }

    private synchronized ScenarioSource source() {
        if (source == null) {
            source = new ScenarioSource(scenario, classPath);
        }
        return source;
    }

    @Override
    public TargetFactory factory() {
        return source().factory();
    }

    @Override
    public TargetFactory forWorker() {
        return source().forWorker();
    }

    /** Returns the factory for replays. The search never uses it, so its static fields hold no state of the search. */
    synchronized TargetFactory forReplays() {
        if (forReplays == null) {
            forReplays = source().load();
        }
        return forReplays;
    }
}

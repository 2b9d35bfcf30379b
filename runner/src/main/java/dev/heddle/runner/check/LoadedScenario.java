package dev.heddle.runner.check;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The scenario of a test, loaded once for each worker. All cases of the test share the loaded classes, as loading takes
 * a second. They are never unloaded: a thread that hangs may still use them.
 */
final class LoadedScenario implements TargetSource {
    private final String scenario;
    private final List<Path> classPath;
    private final int workers;
    private final List<TargetFactory> factories = new ArrayList<>();
    private ScenarioSource source;
    private TargetFactory forReplays;
    private int next;

    LoadedScenario(String scenario, List<Path> classPath, int workers) {
        this.scenario = scenario;
        this.classPath = List.copyOf(classPath);
        this.workers = workers;
    }

    @Override
    public synchronized TargetFactory factory() {
        if (source == null) {
            source = new ScenarioSource(scenario, classPath);
            factories.add(source.another());
        }
        return factories.get(0);
    }

    /** Returns the factories in turn, so that two workers never share static fields. */
    @Override
    public synchronized TargetFactory another() {
        factory();
        int index = next++ % workers;
        if (index == factories.size()) {
            factories.add(source.another());
        }
        return factories.get(index);
    }

    /** Returns the factory for replays. The search never uses it, so its static fields hold no state of the search. */
    synchronized TargetFactory forReplays() {
        if (forReplays == null) {
            factory();
            forReplays = source.another();
        }
        return forReplays;
    }
}

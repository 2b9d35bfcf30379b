package dev.heddle.runner.check;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * A test's scenario. Tests pass their class loaders on to later tests, because loading and compiling cluster classes
 * takes seconds. A loader that is not passed on stays open, because a thread may be stuck in its classes.
 */
final class LoadedScenario {
    /**
     * The idle class loaders, keyed by test class loader and classpath. A build tool that reuses its JVM discards the
     * test class loader after recompiling the tests.
     */
    private static final Map<ClassLoader, Map<List<Path>, Queue<TargetClassPath>>> SPARE = new WeakHashMap<>();

    private final String scenario;
    private final List<Path> classPath;
    private final Queue<TargetClassPath> spare;

    LoadedScenario(String scenario, Class<?> test) {
        this.scenario = scenario;
        classPath = TestClassPath.of(test);
        synchronized (SPARE) {
            spare = SPARE.computeIfAbsent(test.getClassLoader(), unknown -> new HashMap<>())
                    .computeIfAbsent(classPath, unknown -> new ConcurrentLinkedQueue<>());
        }
    }

    /** Runs one case of the test. If the case throws an exception, its class loaders are not reused. */
    CaseResult judge(Function<TargetSource, CaseResult> testCase) {
        ScenarioSource source = CheckSettings.guarded(() -> new ScenarioSource(scenario, classPath, spare));
        CaseResult result = testCase.apply(source);
        source.release();
        return result;
    }

    /** Returns a factory whose classes have not run yet, so that their static fields hold no state from a search. */
    TargetFactory fresh() {
        return CheckSettings.guarded(() -> new ScenarioSource(scenario, classPath)).factory();
    }
}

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
 * The scenario of a test. Tests pass their class loaders on to later tests, because loading and compiling the classes
 * of a cluster takes seconds. A loader that is not passed on stays open, because a thread may hang in its classes.
 */
final class LoadedScenario {
    /**
     * The class loaders that no test uses now, by the loader and the classpath of their tests. A build tool that keeps
     * its JVM drops the loader of the tests when it has compiled them again.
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

    /** Runs one case of the test. If the case throws an exception, its class loaders are not used again. */
    CaseResult judge(Function<TargetSource, CaseResult> testCase) {
        ScenarioSource source = CheckSettings.guarded(() -> new ScenarioSource(scenario, classPath, spare));
        CaseResult result = testCase.apply(source);
        source.release();
        return result;
    }

    /** Returns a factory whose classes have not run yet, so that their static fields hold no state of a search. */
    TargetFactory fresh() {
        return CheckSettings.guarded(() -> new ScenarioSource(scenario, classPath)).factory();
    }
}

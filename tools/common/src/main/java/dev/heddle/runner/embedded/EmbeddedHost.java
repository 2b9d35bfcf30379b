package dev.heddle.runner.embedded;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.run.RunHost;
import dev.heddle.runner.run.TestsRunner;
import dev.heddle.runner.suite.ExistingTests;
import dev.heddle.runner.suite.IdleExecutors;
import dev.heddle.runner.suite.TestClassPath;
import java.lang.ref.Cleaner;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * A test framework's JVM as the host of a run. Tests pass their class loaders on to later tests, because loading and
 * compiling cluster classes takes seconds. A loader that is not passed on stays open, because a thread may be stuck in
 * its classes.
 */
final class EmbeddedHost implements RunHost {
    /**
     * The idle loaders, by the class loader of the tests. They do not refer to their keys, so the entries disappear
     * when a build tool that reuses its JVM recompiles the tests.
     */
    private static final Map<ClassLoader, Idle> IDLE = Collections.synchronizedMap(new WeakHashMap<>());
    private static final Cleaner CLEANER = Cleaner.create();

    private final List<Path> classPath;
    private final Idle idle;
    private final RunContext context;

    private record Idle(Map<List<Path>, Queue<TargetClassPath>> ofScenarios, IdleExecutors ofTests) {}

    /**
     * @param test a class whose loader finds the application
     * @param replayCommand returns the command that replays a saved schedule
     */
    EmbeddedHost(Class<?> test, TestLog log, Function<Path, String> replayCommand) {
        classPath = TestClassPath.of(test);
        idle = IDLE.computeIfAbsent(test.getClassLoader(), EmbeddedHost::closedWith);
        context = new RunContext(log, RunControl.NONE, new FreshLoaderVerifier(classPath, replayCommand));
    }

    private static Idle closedWith(ClassLoader tests) {
        IdleExecutors executors = new IdleExecutors();
        CLEANER.register(tests, executors::close);
        return new Idle(new ConcurrentHashMap<>(), executors);
    }

    List<Path> classPath() {
        return classPath;
    }

    @Override
    public RunContext context() {
        return context;
    }

    @Override
    public <T> T withTarget(String name, Header header, Function<ResolvedTarget, T> work) {
        Queue<TargetClassPath> spare =
                idle.ofScenarios.computeIfAbsent(classPath, unknown -> new ConcurrentLinkedQueue<>());
        ScenarioSource source = guarded(() -> new ScenarioSource(name, classPath, Extensions.ALL, spare));
        T result = work.apply(open(source, header));
        source.release();
        return result;
    }

    @Override
    public TestsRunner existingTests() {
        return new ExistingTests(Optional.of(idle.ofTests));
    }

    /** Finds and configures the target named in a header. */
    static ResolvedTarget open(TargetSource source, Header header) {
        return guarded(() -> ResolvedTarget.open(source, header, ""));
    }

    /** Loads or configures a scenario. A scenario that hangs is a test error. */
    static <T> T guarded(Callable<T> work) {
        try {
            return HangGuard.open(work);
        } catch (UncontrolledException hung) {
            throw new UsageException(hung.getMessage() + "; " + hung.behavior().remedy(), hung.getCause());
        }
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.Region;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.UsageException;
import dev.heddle.system.Plugin;
import dev.heddle.system.suite.MultiJvmSpec;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestJvm;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestSelection;
import dev.heddle.system.testing.TestTarget;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One copy of the test classes, and the test frameworks found among them. */
final class TestLoader implements AutoCloseable {
    private static final String FRAMEWORKS = "dev.heddle.frameworks.InstalledFrameworks";

    private final TargetClassPath classes;
    private final TestFramework frameworks;
    private final Map<ChangedLines, BooleanSupplier> watches = new HashMap<>();

    /** @throws UsageException if the classpath is not usable */
    TestLoader(TestClasses tests) {
        try {
            classes = TargetClassPath.open(tests.path(), getClass().getClassLoader());
        } catch (LoadingException e) {
            throw new UsageException(e);
        }
        classes.loader().setDefaultAssertionStatus(tests.assertions());
        frameworks = observing(() -> frameworks(classes.loader()));
    }

    /** Returns the test frameworks available in a class loader. */
    static TestFramework frameworks(ClassLoader loader) {
        try {
            return (TestFramework) loader.loadClass(FRAMEWORKS).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new UsageException("the test frameworks cannot be loaded: " + Objects.toString(e.getCause(), "" + e)
                    + "; check the classpath for conflicting versions", e);
        }
    }

    private <T> T observing(Supplier<T> code) {
        return SimulatedJvm.define(new StaticState(Region.ofBuild()), classes.loader(), code);
    }

    /** @throws UsageException if the class is missing or has no tests */
    TestProgram program(TestSelection selection) {
        return new TestProgram(jvms(selection.className()), frameworks, selection, classes::isApplication);
    }

    private List<TestJvm> jvms(String name) {
        Optional<MultiJvmSpec> spec = MultiJvmSpec.find(name, classes.loader());
        if (spec.isEmpty()) {
            return List.of(new TestJvm(TestNode.NAME, testClass(name), Collections.emptySortedMap()));
        }
        List<String> types = spec.get().nodeClasses();
        return IntStream.range(0, types.size()).mapToObj(index -> new TestJvm(TestNode.name(index, types.size()),
                testClass(types.get(index)), spec.get().properties(index, classes.loader()))).toList();
    }

    private Class<?> testClass(String name) {
        try {
            Class<?> type = classes.load(name);
            if (!observing(() -> frameworks.hasTests(type))) {
                throw TestDiscovery.noTests(name);
            }
            return type;
        } catch (LoadingException e) {
            throw new UsageException(e);
        }
    }

    /** @param focus the test whose failure is a violation and whose completion ends the execution; empty for none */
    Target target(TestProgram program, String focus) {
        return new TestTarget(program, focus, Plugin.of(classes)::startTests);
    }

    @Override
    public void close() {
        classes.close();
    }

    CodeUnderTest code() {
        return classes.code();
    }

    /** Returns a function that tells whether a changed line has run since its last call, or since this call. */
    BooleanSupplier watch(ChangedLines changes) {
        BooleanSupplier hasRun = watches.computeIfAbsent(changes, code()::watch);
        code().reset();
        return () -> Unsimulated.call(hasRun::getAsBoolean);
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.run.Target;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.Region;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.UsageException;
import dev.heddle.system.Plugin;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgram;
import dev.heddle.system.suite.TestSelection;
import dev.heddle.system.testing.TestTarget;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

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
        try {
            Class<?> type = classes.load(selection.className());
            if (!observing(() -> frameworks.hasTests(type))) {
                throw TestDiscovery.noTests(selection.className());
            }
            return new TestProgram(type, frameworks, selection, classes::isApplication);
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

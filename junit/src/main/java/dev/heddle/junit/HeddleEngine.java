package dev.heddle.junit;

import dev.heddle.runner.suite.EmbeddedSuite;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.suite.TestVerdict;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.opentest4j.TestAbortedException;

/**
 * The engine that runs all tests of a build, such as Gradle's, in Heddle. It does nothing unless the system property
 * {@code heddle.test} is {@code true}.
 */
public final class HeddleEngine implements TestEngine {
    private static final String ID = "heddle";

    /** The names of the classes that this engine runs. */
    private static final Set<String> CLAIMED = ConcurrentHashMap.newKeySet();

    /** Called by the JUnit Platform. */
    public HeddleEngine() {}

    private static boolean isOn() {
        return Boolean.getBoolean("heddle.test");
    }

    private static boolean isClaimed(MethodSource method) {
        return CLAIMED.stream().anyMatch(type -> (method.getClassName() + "$").startsWith(type + "$"));
    }

    /** Keeps the other engines from running the same tests on the plain runtime. */
    public static final class OtherEngines implements PostDiscoveryFilter {
        /** Called by the JUnit Platform. */
        public OtherEngines() {}

        @Override
        public FilterResult apply(TestDescriptor test) {
            return FilterResult.includedIf(test.getUniqueId().getEngineId().equals(Optional.of(ID))
                    || !(test.getSource().orElse(null) instanceof MethodSource method && isClaimed(method)));
        }
    }

    @Override
    public String getId() {
        return ID;
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        EngineDescriptor root = new EngineDescriptor(id, "Heddle");
        if (isOn()) {
            Map<Class<?>, List<String>> selected = new LinkedHashMap<>();
            request.getSelectorsByType(MethodSelector.class).forEach(method -> selected
                    .computeIfAbsent(method.getJavaClass(), any -> new ArrayList<>()).add(method.getMethodName()));
            request.getSelectorsByType(ClassSelector.class)
                    .forEach(type -> selected.put(type.getJavaClass(), List.of()));
            selected.forEach((type, tests) -> {
                if (!SimulatedExtension.isInner(type) && EmbeddedSuite.hasTests(type)) {
                    CLAIMED.add(type.getName());
                    root.addChild(new OfClass(id.append("class", type.getName()), type, tests));
                }
            });
        }
        return root;
    }

    @Override
    public void execute(ExecutionRequest request) {
        EngineExecutionListener listener = request.getEngineExecutionListener();
        TestDescriptor root = request.getRootTestDescriptor();
        listener.executionStarted(root);
        ExecutorService workers = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            Map<TestDescriptor, CompletableFuture<List<TestVerdict>>> results = new LinkedHashMap<>();
            root.getChildren().forEach(child -> results.put(child, CompletableFuture.supplyAsync(() ->
                    ((OfClass) child).judge(name -> request.getConfigurationParameters().get(name).orElse(null)),
                    workers)));
            results.forEach((type, verdicts) -> report(type, verdicts, listener));
        } finally {
            workers.shutdown();
        }
        listener.executionFinished(root, TestExecutionResult.successful());
    }

    private static void report(
            TestDescriptor type, CompletableFuture<List<TestVerdict>> verdicts, EngineExecutionListener listener) {
        listener.executionStarted(type);
        try {
            for (TestVerdict verdict : verdicts.join()) {
                TestDescriptor test = new OfTest(type.getUniqueId().append("test", verdict.test()), verdict);
                type.addChild(test);
                listener.dynamicTestRegistered(test);
                listener.executionStarted(test);
                listener.executionFinished(test, result(verdict));
            }
            listener.executionFinished(type, TestExecutionResult.successful());
        } catch (CompletionException e) {
            listener.executionFinished(type, TestExecutionResult.failed(e.getCause()));
        }
    }

    private static TestExecutionResult result(TestVerdict verdict) {
        return switch (verdict.outcome()) {
            case FAILED, FLAKY -> TestExecutionResult.failed(EmbeddedSuite.failure(verdict));
            case REJECTED, SKIPPED -> TestExecutionResult.aborted(new TestAbortedException(verdict.headline()));
            case PASSED -> TestExecutionResult.successful();
        };
    }

    /** A test class. Its tests are registered once they have run. */
    private static final class OfClass extends AbstractTestDescriptor {
        private final Class<?> type;
        private final List<String> tests;

        OfClass(UniqueId id, Class<?> type, List<String> tests) {
            super(id, type.getSimpleName(), ClassSource.from(type));
            this.type = type;
            this.tests = tests;
        }

        List<TestVerdict> judge(UnaryOperator<String> settings) {
            return EmbeddedSuite.judge(type, tests, SuiteOptions.EXECUTIONS, settings);
        }

        @Override
        public Type getType() {
            return Type.CONTAINER;
        }

        @Override
        public boolean mayRegisterTests() {
            return true;
        }
    }

    private static final class OfTest extends AbstractTestDescriptor {
        OfTest(UniqueId id, TestVerdict verdict) {
            super(id, verdict.test(), MethodSource.from(verdict.className(), verdict.test()));
        }

        @Override
        public Type getType() {
            return Type.TEST;
        }
    }
}

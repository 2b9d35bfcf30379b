package dev.heddle.junit;

import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.suite.EmbeddedSuite;
import dev.heddle.runner.suite.SuiteOptions;
import dev.heddle.runner.suite.TestVerdict;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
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
            ServiceLoader.load(TestEngine.class).stream().map(ServiceLoader.Provider::get)
                    .filter(engine -> !engine.getId().equals(ID))
                    .flatMap(engine -> methods(engine.discover(request, UniqueId.forEngine(engine.getId()))))
                    .forEach(method -> root.getChildren().forEach(type -> ((OfClass) type).addIfOwn(method)));
        }
        return root;
    }

    private static Stream<TestDescriptor> methods(TestDescriptor parent) {
        return parent.getSource().orElse(null) instanceof MethodSource
                ? Stream.of(parent)
                : parent.getChildren().stream().flatMap(HeddleEngine::methods);
    }

    @Override
    public void execute(ExecutionRequest request) {
        EngineExecutionListener listener = request.getEngineExecutionListener();
        TestDescriptor root = request.getRootTestDescriptor();
        listener.executionStarted(root);
        Map<Class<?>, List<String>> selected = new LinkedHashMap<>();
        List<OfClass> classes = root.getChildren().stream().map(OfClass.class::cast).toList();
        classes.forEach(type -> type.selectedTests().ifPresent(tests -> selected.put(type.type, tests)));
        Map<Class<?>, CompletableFuture<List<TestVerdict>>> results =
                EmbeddedSuite.judgeAll(selected, name -> request.getConfigurationParameters().get(name).orElse(null));
        classes.forEach(type -> report(
                type, results.getOrDefault(type.type, CompletableFuture.completedFuture(List.of())), listener));
        listener.executionFinished(root, TestExecutionResult.successful());
    }

    private static void report(
            TestDescriptor type, CompletableFuture<List<TestVerdict>> verdicts, EngineExecutionListener listener) {
        listener.executionStarted(type);
        try {
            List<TestVerdict> left = new ArrayList<>(verdicts.join());
            for (TestDescriptor method : List.copyOf(type.getChildren())) {
                List<TestVerdict> own = left.stream()
                        .filter(verdict -> TestSelection.method(verdict.test()).equals(method.getDisplayName()))
                        .toList();
                left.removeAll(own);
                reportMethod(method, own, listener);
            }
            left.forEach(verdict -> reportNew(type, verdict, listener));
            listener.executionFinished(type, TestExecutionResult.successful());
        } catch (CompletionException e) {
            listener.executionFinished(type, TestExecutionResult.failed(e.getCause()));
        }
    }

    private static void reportMethod(
            TestDescriptor method, List<TestVerdict> verdicts, EngineExecutionListener listener) {
        if (verdicts.isEmpty()) {
            listener.executionSkipped(method, "it has no result in Heddle");
            return;
        }
        listener.executionStarted(method);
        if (method.isTest()) {
            listener.executionFinished(
                    method, result(Collections.min(verdicts, Comparator.comparing(TestVerdict::outcome))));
        } else {
            verdicts.forEach(verdict -> reportNew(method, verdict, listener));
            listener.executionFinished(method, TestExecutionResult.successful());
        }
    }

    private static void reportNew(TestDescriptor parent, TestVerdict verdict, EngineExecutionListener listener) {
        TestDescriptor test = new OfTest(parent.getUniqueId(), verdict.test(),
                MethodSource.from(verdict.className(), verdict.test()), null);
        parent.addChild(test);
        listener.dynamicTestRegistered(test);
        listener.executionStarted(test);
        listener.executionFinished(test, result(verdict));
    }

    private static TestExecutionResult result(TestVerdict verdict) {
        return switch (verdict.outcome()) {
            case FAILED, FLAKY -> TestExecutionResult.failed(EmbeddedSuite.failure(verdict));
            case REJECTED, KNOWN, SKIPPED ->
                TestExecutionResult.aborted(new TestAbortedException(verdict.headline()));
            case PASSED, FIXED -> TestExecutionResult.successful();
        };
    }

    /**
     * A test class. Its methods are listed in advance, so that the build can filter them by their names and tags. All
     * other tests are registered once they have run.
     */
    private static final class OfClass extends AbstractTestDescriptor {
        private final Class<?> type;
        private final List<String> tests;
        private final Set<String> listed = new HashSet<>();

        OfClass(UniqueId id, Class<?> type, List<String> tests) {
            super(id, type.getSimpleName(), ClassSource.from(type));
            this.type = type;
            this.tests = tests;
        }

        /** Lists a method that another engine has discovered, if it belongs to this class or a nested class. */
        void addIfOwn(TestDescriptor method) {
            MethodSource source = (MethodSource) method.getSource().orElseThrow();
            String owner = source.getClassName() + "$";
            if (owner.startsWith(type.getName() + "$")) {
                String name = owner.substring(type.getName().length() + 1).replace('$', '.') + source.getMethodName();
                if (listed.add(name)) {
                    addChild(new OfTest(getUniqueId(), name, source, method));
                }
            }
        }

        /** Returns the names that the build's filters have left, none for all tests, or empty if no test is left. */
        Optional<List<String>> selectedTests() {
            List<String> kept = getChildren().stream().map(TestDescriptor::getDisplayName).toList();
            boolean filtered = kept.size() < listed.size();
            return filtered && kept.isEmpty() ? Optional.empty() : Optional.of(filtered ? kept : tests);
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
        private final Type type;
        private final Set<TestTag> tags;

        /** @param original the descriptor of another engine for the same method, or null */
        OfTest(UniqueId parent, String name, MethodSource source, TestDescriptor original) {
            super(parent.append("test", name), name, source);
            type = original == null || original.isTest() ? Type.TEST : Type.CONTAINER;
            tags = original == null ? Set.of() : original.getTags();
        }

        @Override
        public Type getType() {
            return type;
        }

        @Override
        public Set<TestTag> getTags() {
            return tags;
        }

        @Override
        public boolean mayRegisterTests() {
            return type == Type.CONTAINER;
        }
    }
}

package dev.heddle.junit;

import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.suite.TestDiscovery;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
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
 * The engine that runs all tests in a build, such as a Gradle build, under Heddle. It does nothing unless the system
 * property {@code heddle.test} is {@code true}.
 */
public final class HeddleEngine implements TestEngine {
    private static final String ID = "heddle";

    /** The names of the classes that this engine runs. */
    private static final Set<String> CLAIMED = ConcurrentHashMap.newKeySet();

    /** The tests from other engines that this engine cannot run, including those that the build filters out later. */
    private static final Queue<TestDescriptor> UNCLAIMED = new ConcurrentLinkedQueue<>();

    /** Called by the JUnit Platform. */
    public HeddleEngine() {}

    private static boolean isOn() {
        return Boolean.getBoolean("heddle.test");
    }

    /** Returns true for a class that runs as part of its outer class. */
    static boolean isInner(Class<?> type) {
        return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    }

    private static boolean isClaimed(TestDescriptor test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return isInClaimedClass(method.getClassName());
        }
        // Some JUnit 4 runners report no method, or no source at all.
        if (source instanceof ClassSource type) {
            return isInClaimedClass(type.getClassName());
        }
        return test.getParent().isPresent() && isClaimed(test.getParent().get());
    }

    /** Returns true for a claimed class, and for the classes that are nested in one. */
    private static boolean isInClaimedClass(String className) {
        return CLAIMED.stream().anyMatch(type -> (className + "$").startsWith(type + "$"));
    }

    /** Keeps the other engines from running the same tests without Heddle. */
    public static final class OtherEngines implements PostDiscoveryFilter {
        /** Called by the JUnit Platform. */
        public OtherEngines() {}

        @Override
        public FilterResult apply(TestDescriptor test) {
            boolean isOwn = test.getUniqueId().getEngineId().equals(Optional.of(ID));
            if (isOn() && !isOwn && test.isTest() && !isClaimed(test)) {
                UNCLAIMED.add(test);
            }
            return FilterResult.includedIf(isOwn || !isClaimed(test));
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
                if (!isInner(type) && TestDiscovery.hasTests(type)) {
                    CLAIMED.add(type.getName());
                    root.addChild(new OfClass(id.append("class", type.getName()), type, tests));
                }
            });
            List<TestDescriptor> methods =
                    ServiceLoader.load(TestEngine.class).stream().map(ServiceLoader.Provider::get)
                            .filter(engine -> !engine.getId().equals(ID))
                            .flatMap(engine -> methods(engine.discover(request, UniqueId.forEngine(engine.getId()))))
                            .toList();
            root.getChildren().forEach(type -> ((OfClass) type).addOwn(methods));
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
        listener.executionFinished(root, isOn() ? run(root, request) : TestExecutionResult.successful());
    }

    private static TestExecutionResult run(TestDescriptor root, ExecutionRequest request) {
        Map<Class<?>, List<String>> selected = new LinkedHashMap<>();
        List<OfClass> classes = root.getChildren().stream().map(OfClass.class::cast).toList();
        classes.forEach(type -> type.selectedTests().ifPresent(tests -> selected.put(type.type, tests)));
        List<String> unclaimed = UNCLAIMED.stream().filter(test -> test.getParent().isPresent())
                .map(TestDescriptor::getDisplayName).toList();
        UNCLAIMED.clear();
        EmbeddedSuite.Running running = EmbeddedSuite.start(selected, unclaimed, settings(request));
        CompletableFuture<List<TestVerdict>> filteredOut = CompletableFuture.completedFuture(List.of());
        for (OfClass type : classes) {
            report(type, running.classes().getOrDefault(type.type.getName(), filteredOut), request);
        }
        return running.failureOfRun().map(TestExecutionResult::failed).orElse(TestExecutionResult.successful());
    }

    private static UnaryOperator<String> settings(ExecutionRequest request) {
        return name -> request.getConfigurationParameters().get(name).orElse(null);
    }

    private static void report(OfClass type, CompletableFuture<List<TestVerdict>> verdicts, ExecutionRequest request) {
        EngineExecutionListener listener = request.getEngineExecutionListener();
        listener.executionStarted(type);
        try {
            List<TestVerdict> unreported = new ArrayList<>(verdicts.join());
            boolean excused = unreported.stream().anyMatch(verdict -> verdict.test().equals(TestProgress.FIXTURE))
                    || EmbeddedSuite.leavesOutTests(type.type, settings(request));
            for (TestDescriptor method : List.copyOf(type.getChildren())) {
                List<TestVerdict> own = unreported.stream()
                        .filter(verdict -> TestSelection.isOf(verdict.test(), method.getDisplayName())).toList();
                unreported.removeAll(own);
                if (!own.isEmpty()) {
                    reportMethod(method, own, listener);
                } else if (searchesScenario(method)) {
                    listener.executionSkipped(method, "simulations cannot be nested, so run it as a plain test");
                } else if (!excused) {
                    listener.executionStarted(method);
                    listener.executionFinished(method, TestExecutionResult.failed(new IllegalStateException(
                            "the test '" + method.getDisplayName() + "' reported no result under Heddle;"
                                    + " if you selected only this test, select its whole class instead")));
                } else {
                    listener.executionSkipped(method, "the test reported no result under Heddle");
                }
            }
            unreported.forEach(verdict -> reportNew(type, verdict, listener));
            listener.executionFinished(type, TestExecutionResult.successful());
        } catch (CompletionException e) {
            listener.executionFinished(type, TestExecutionResult.failed(e.getCause()));
        }
    }

    private static boolean searchesScenario(TestDescriptor test) {
        MethodSource source = OfClass.source(test);
        // Match by name, because not every engine's test source refers to a real Java method.
        return AnnotationSupport
                .findAnnotatedMethods(source.getJavaClass(), HeddleTest.class, HierarchyTraversalMode.TOP_DOWN).stream()
                .anyMatch(method -> method.getName().equals(source.getMethodName()));
    }

    /** Reports a method with its invocations. In Spock, a method with invocations also has its own result. */
    private static void reportMethod(
            TestDescriptor method, List<TestVerdict> verdicts, EngineExecutionListener listener) {
        listener.executionStarted(method);
        List<TestVerdict> own = new ArrayList<>();
        for (TestVerdict verdict : verdicts) {
            boolean isOfMethodItself = method.isTest() && verdict.test().equals(method.getDisplayName());
            if (!method.isContainer() || isOfMethodItself) {
                own.add(verdict);
            } else {
                reportNew(method, verdict, listener);
            }
        }
        listener.executionFinished(method, own.stream().min(Comparator.comparing(TestVerdict::status))
                .map(HeddleEngine::result).orElse(TestExecutionResult.successful()));
    }

    private static void reportNew(TestDescriptor parent, TestVerdict verdict, EngineExecutionListener listener) {
        TestDescriptor test = new OfTest(parent.getUniqueId(), verdict.test(),
                MethodSource.from(verdict.className(), verdict.test()), List.of());
        parent.addChild(test);
        listener.dynamicTestRegistered(test);
        listener.executionStarted(test);
        listener.executionFinished(test, result(verdict));
    }

    private static TestExecutionResult result(TestVerdict verdict) {
        if (verdict.failsBuild()) {
            return TestExecutionResult.failed(EmbeddedSuite.failure(verdict));
        }
        if (verdict.hasPassed()) {
            return TestExecutionResult.successful();
        }
        return TestExecutionResult.aborted(new TestAbortedException(verdict.headline()));
    }

    /**
     * A test class. Its methods are listed in advance, so that the build can filter them by name and tag. All
     * other tests are registered once they have run.
     */
    private static final class OfClass extends AbstractTestDescriptor {
        private final Class<?> type;
        private final List<String> tests;
        /** The other engines' descriptors, by method name. */
        private final Map<String, List<TestDescriptor>> listed = new LinkedHashMap<>();

        OfClass(UniqueId id, Class<?> type, List<String> tests) {
            super(id, type.getSimpleName(), ClassSource.from(type));
            this.type = type;
            this.tests = tests;
        }

        /** Lists the methods that other engines have discovered, if they run as part of this class. */
        void addOwn(List<TestDescriptor> methods) {
            String prefix = type.getName() + "$";
            for (TestDescriptor method : methods) {
                String owner = source(method).getClassName() + "$";
                boolean isInInnerClass = owner.startsWith(prefix) && encloses(method);
                if (owner.equals(prefix) || isInInnerClass) {
                    String name = owner.substring(prefix.length()).replace('$', '.') + source(method).getMethodName();
                    listed.computeIfAbsent(name, any -> new ArrayList<>()).add(method);
                }
            }
            listed.forEach((name, all) -> addChild(new OfTest(getUniqueId(), name, source(all.get(0)), all)));
        }

        private static MethodSource source(TestDescriptor method) {
            return (MethodSource) method.getSource().orElseThrow();
        }

        /** Returns false for a test in a static nested class that runs separately. */
        private boolean encloses(TestDescriptor test) {
            return test.getSource().equals(getSource()) || test.getParent().filter(this::encloses).isPresent();
        }

        /**
         * Returns the names that passed the build's filters. An empty list means all tests; an empty Optional means
         * none.
         */
        Optional<List<String>> selectedTests() {
            List<String> kept = getChildren().stream().map(TestDescriptor::getDisplayName).toList();
            if (kept.size() >= listed.size()) {
                return Optional.of(tests);
            }
            return kept.isEmpty() ? Optional.empty() : Optional.of(kept);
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

        /**
         * @param originals the other engines' descriptors for this name: one for each overload or JUnit 4 parameter row
         */
        OfTest(UniqueId parent, String name, MethodSource source, List<TestDescriptor> originals) {
            super(parent.append("test", name), name, source);
            type = typeOf(source, originals);
            tags = originals.isEmpty() ? Set.of() : originals.get(0).getTags();
        }

        private static Type typeOf(MethodSource source, List<TestDescriptor> originals) {
            if (originals.isEmpty()) {
                return Type.TEST;
            }
            TestDescriptor first = originals.get(0);
            boolean hasRows =
                    originals.size() > 1 || first.getLegacyReportingName().startsWith(source.getMethodName() + "[");
            return hasRows ? Type.CONTAINER : first.getType();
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
            return isContainer();
        }
    }
}

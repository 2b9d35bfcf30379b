package dev.heddle.frameworks;

import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult.Status;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * A JUnit Platform engine, such as Jupiter.
 *
 * <p>The engine is called without the platform's launcher. Test classpaths rarely include one, and a launcher
 * works only with engines of the same version.
 */
final class PlatformEngine implements TestFramework {
    /** The engines that only run the tests of other frameworks. */
    private static final Set<String> INDIRECT = Set.of(
            "heddle", "heddle-scenarios", "junit-vintage", "junit-platform-suite", "scalatest", "specs2", "testng");

    /** The number of segments in a test class's id: the engine and the class. */
    private static final int CLASS_SEGMENTS = 2;

    /** The id segment that holds the number of an invocation or dynamic test. */
    private static final Pattern INVOCATION = Pattern.compile("#\\d+");

    /** The type of the segment that holds the 0-based index of a Spock iteration. */
    private static final String ITERATION = "iteration";

    private final TestEngine engine;
    private final PlatformRequests requests;

    PlatformEngine(TestEngine engine, PlatformRequests requests) {
        this.engine = engine;
        this.requests = requests;
    }

    /** Returns the engines on a classpath, except Heddle's own. */
    static List<TestFramework> all(ClassLoader loader) {
        PlatformRequests requests = new PlatformRequests(loader);
        List<TestFramework> all = new ArrayList<>();
        for (Iterator<TestEngine> found = ServiceLoader.load(TestEngine.class, loader).iterator();;) {
            try {
                if (!found.hasNext()) {
                    return all;
                }
                TestEngine engine = found.next();
                if (!INDIRECT.contains(engine.getId())) {
                    all.add(new PlatformEngine(engine, requests));
                }
            } catch (ServiceConfigurationError | NoClassDefFoundError e) {
                // The engines on Heddle's classpath implement another class loader's copy of the interface. Heddle's
                // own engines may also fail to link in this loader, and are not needed.
                String message = String.valueOf(e.getMessage());
                if (Stream.of("not a subtype", "dev.heddle.junit.", "dev/heddle/").noneMatch(message::contains)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public boolean hasTests(Class<?> type) {
        // Kotest's root may always register tests, even for a class that is not a spec.
        return discover(type).getChildren().stream().anyMatch(TestDescriptor::containsTests);
    }

    private TestDescriptor discover(Class<?> type) {
        return engine.discover(requests.discovery(type), UniqueId.forEngine(engine.getId()));
    }

    @Override
    public void list(Class<?> type, TestProgress progress) {
        TestDescriptor root = discover(type);
        Names names = Names.in(root);
        methods(root).forEach(
                test -> progress.listed(names.of(test), test.getTags().stream().map(TestTag::getName).toList()));
    }

    @Override
    public void run(Class<?> type, TestSelection selection, TestProgress progress) {
        TestDescriptor root = discover(type);
        Names names = Names.in(root);
        for (TestDescriptor test : methods(root).toList()) {
            if (selection.includes(names.of(test))) {
                progress.planned(names.of(test));
            } else {
                test.removeFromHierarchy();
            }
        }
        root.accept(TestDescriptor::prune);
        engine.execute(requests.execution(root, new Reporter(progress, names)));
    }

    private static Stream<TestDescriptor> methods(TestDescriptor parent) {
        return isMethod(parent) ? Stream.of(parent) : parent.getChildren().stream().flatMap(PlatformEngine::methods);
    }

    private static boolean isMethod(TestDescriptor descriptor) {
        return descriptor.isTest() || descriptor.getSource().orElse(null) instanceof MethodSource;
    }

    /**
     * The names of the tests in a class.
     *
     * @param declared the method names, keyed by the last segments of their ids. Builds select tests by these names,
     *     whereas an id may contain a generated name, such as {@code $spock_feature_0_0}.
     * @param overloaded the names that several methods share. Their parameters are added, as in {@code adds[int]}.
     */
    private record Names(Map<UniqueId.Segment, String> declared, Set<String> overloaded) {
        static Names in(TestDescriptor root) {
            Map<UniqueId.Segment, String> declared = new HashMap<>();
            for (TestDescriptor method : methods(root).toList()) {
                if (method.getSource().orElse(null) instanceof MethodSource source) {
                    declared.put(method.getUniqueId().getLastSegment(), source.getMethodName());
                }
            }
            Set<String> seen = new HashSet<>();
            return new Names(declared, methods(root).map(new Names(declared, Set.of())::of)
                    .filter(name -> !seen.add(name)).collect(Collectors.toSet()));
        }

        String of(TestDescriptor test) {
            String name = "";
            List<UniqueId.Segment> segments = test.getUniqueId().getSegments();
            int first = Math.min(CLASS_SEGMENTS, segments.size() - 1);
            for (UniqueId.Segment segment : segments.subList(first, segments.size())) {
                String value = segment.getValue();
                // A Kotlin method name may also contain parentheses, so only the last pair holds the parameters.
                int open = value.endsWith(")") ? value.lastIndexOf('(') : -1;
                String own = declared.getOrDefault(segment, open < 0 ? value : value.substring(0, open));
                String parameters = open < 0 ? value : value.substring(open + 1, value.length() - 1);
                if (INVOCATION.matcher(value).matches()) {
                    name += "[" + value.substring(1) + "]";
                } else if (segment.getType().equals(ITERATION) && value.matches("\\d+")) {
                    name += "[" + (Integer.parseInt(value) + 1) + "]";
                } else {
                    name += (name.isEmpty() ? "" : ".") + own;
                }
                name += overloaded.contains(name) ? "[" + parameters + "]" : "";
            }
            return name;
        }
    }

    private record Reporter(TestProgress progress, Names names) implements EngineExecutionListener {
        @Override
        public void executionStarted(TestDescriptor descriptor) {
            if (descriptor.isTest()) {
                progress.started(names.of(descriptor));
            }
        }

        @Override
        public void executionFinished(TestDescriptor descriptor, TestExecutionResult result) {
            Status status = switch (result.getStatus()) {
                case SUCCESSFUL -> Status.PASSED;
                case FAILED -> Status.FAILED;
                case ABORTED -> Status.SKIPPED;
            };
            if (descriptor.isTest() || status != Status.PASSED) {
                progress.finished(isMethod(descriptor) ? names.of(descriptor) : TestProgress.FIXTURE, status,
                        result.getThrowable().orElse(null));
            }
        }

        @Override
        public void executionSkipped(TestDescriptor descriptor, String reason) {
            methods(descriptor).forEach(test -> progress.finished(names.of(test), Status.SKIPPED, null));
        }

        @Override
        public void dynamicTestRegistered(TestDescriptor descriptor) {
            // The test is reported when it runs. Older versions of the interface have no default for this method.
        }

        @Override
        public void reportingEntryPublished(TestDescriptor descriptor, ReportEntry entry) {
            // Ignored, because Heddle's reports do not include these entries.
        }
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.schedule.Similarity;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.loading.PlainClassLoader;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.UsageException;
import dev.heddle.system.suite.MultiJvmSpec;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestSelection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the test classes on a classpath, without running or rewriting them. */
public final class TestDiscovery {
    /** The name pattern for candidate test classes in a jar. In a directory, every class is a candidate. */
    private static final Pattern IN_JAR = Pattern.compile(
            "(?!org\\.scalatest|org\\.junit\\.|junit\\.|munit\\.|org\\.specs2\\.|org\\.testng\\.)"
                    + "(.*\\.)?(Test\\w*|\\w*(Test|Tests|TestCase|Spec|Suite|IT|MultiJvmNode1))");
    private static final Pattern IN_DIRECTORY = Pattern.compile("[^$-]*");

    /** The test frameworks' package names, as they appear in class files. */
    private static final Pattern FRAMEWORK =
            Pattern.compile("org/junit/|junit/framework/|org/testng/|org/scalatest/|org/specs2/|munit/");

    private final List<Path> classPath;
    private final List<Path> scanned;

    /** @param scanned the directories and jars to scan for tests */
    public TestDiscovery(List<Path> classPath, List<Path> scanned) {
        this.classPath = classPath;
        this.scanned = scanned;
    }

    /**
     * Returns the selected tests, sorted by class.
     *
     * @param names each {@code CLASS} or {@code CLASS#TEST}; empty for all. A class may be given without its package,
     *     and {@code *} is a wildcard. A {@link MultiJvmSpec} counts as one class.
     * @param excluded classes to exclude, in the same form
     * @throws UsageException if a name without {@code *} matches no test class
     */
    public List<TestSelection> find(List<String> names, List<String> excluded) {
        SortedMap<String, TestSelection> found = new TreeMap<>();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (PlainClassLoader loader = new PlainClassLoader(classPath)) {
            thread.setContextClassLoader(loader);
            TestFramework frameworks = TestLoader.frameworks(loader);
            // Scanning the jars is slow, and fully qualified names do not need it.
            boolean scans = names.isEmpty()
                    || !names.stream().allMatch(name -> exists(TestSelection.parse(name).className(), loader));
            List<String> candidates = scans ? candidatesExcept(excluded, loader) : List.of();
            List<String> patterns = names.isEmpty() ? List.of("*") : names;
            for (String name : patterns) {
                TestSelection wanted = TestSelection.parse(name);
                for (String type : classes(wanted.className(), candidates, loader, frameworks)) {
                    found.merge(type, new TestSelection(type, wanted.tests()), TestDiscovery::union);
                }
            }
            requireOwnNames(found.keySet(), loader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            thread.setContextClassLoader(before);
        }
        return List.copyOf(found.values());
    }

    /** Returns the tests of a build tool's list, sorted by class. A JUnit 4 suite stands for its members. */
    public List<TestSelection> resolve(List<String> names) {
        SortedMap<String, TestSelection> found = new TreeMap<>();
        try (PlainClassLoader loader = new PlainClassLoader(classPath)) {
            names.stream().flatMap(name -> members(name, loader)).map(TestSelection::parse)
                    .map(one -> new TestSelection(specOrClass(one.className(), loader), one.tests()))
                    .filter(one -> !isBaseOfNodeClasses(one.className(), loader))
                    .forEach(one -> found.merge(one.className(), one, TestDiscovery::union));
            requireOwnNames(found.keySet(), loader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(found.values());
    }

    /** Returns true if a loaded class contains tests for a supported framework. */
    public static boolean hasTests(Class<?> type) {
        return TestLoader.frameworks(type.getClassLoader()).hasTests(type);
    }

    /** Returns true if a class or a multi-JVM spec may have tests. Returns empty if it is not on the classpath. */
    Optional<Boolean> hasTests(String className) {
        try (PlainClassLoader loader = new PlainClassLoader(classPath)) {
            return exists(className, loader)
                    ? Optional.of(hasTests(className, loader, TestLoader.frameworks(loader), true))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the test classes of a JUnit 4 suite. Returns any other name as it is. */
    private static Stream<String> members(String name, ClassLoader loader) {
        try {
            Class<?> type = loader.loadClass(name);
            Class<?> list = loader.loadClass("org.junit.runners.Suite$SuiteClasses");
            Annotation suite = type.getAnnotation(list.asSubclass(Annotation.class));
            if (suite == null || TestLoader.frameworks(loader).hasTests(type)) {
                return Stream.of(name);
            }
            Class<?>[] members = (Class<?>[]) list.getMethod("value").invoke(suite);
            return Stream.of(members).flatMap(member -> members(member.getName(), loader));
        } catch (ReflectiveOperationException | LinkageError notASuite) {
            return Stream.of(name);
        }
    }

    /** Returns the name of the multi-JVM spec that a node class belongs to, or else the name of the class. */
    private static String specOrClass(String className, ClassLoader loader) {
        return MultiJvmSpec.nameOf(className).flatMap(name -> MultiJvmSpec.find(name, loader))
                .filter(spec -> spec.nodeClasses().contains(className)).map(MultiJvmSpec::name).orElse(className);
    }

    /** @throws UsageException if a multi-JVM spec would hide an ordinary test class */
    private static void requireOwnNames(Set<String> names, ClassLoader loader) {
        names.forEach(name -> MultiJvmSpec.find(name, loader).ifPresent(spec -> requireOwnName(spec, loader)));
    }

    private static void requireOwnName(MultiJvmSpec spec, ClassLoader loader) {
        try {
            Class<?> namesake = loader.loadClass(spec.name());
            if (hasTests(namesake) && !namesake.isAssignableFrom(loader.loadClass(spec.nodeClasses().get(0)))) {
                throw new UsageException(spec.name() + " is both a test class and the name of the multi-JVM spec "
                        + spec.nodeClasses().get(0) + "; rename one of them");
            }
        } catch (ClassNotFoundException | LinkageError noNamesake) {
            // A node class that cannot be loaded is reported when it runs.
        }
    }

    /** Returns true for a class with the tests of a multi-JVM spec that has another name. It cannot run by itself. */
    private static boolean isBaseOfNodeClasses(String className, ClassLoader loader) {
        // A node class without a spec must fail, and not vanish.
        if (MultiJvmSpec.nameOf(className).isPresent() || MultiJvmSpec.find(className, loader).isPresent()) {
            return false;
        }
        try {
            return Stream.<Class<?>>iterate(loader.loadClass(className), Objects::nonNull, Class::getSuperclass)
                    .anyMatch(type -> SpecialCase.MULTI_NODE_SPEC.appliesTo(type.getName()));
        } catch (ClassNotFoundException | LinkageError reportedLater) {
            return false;
        }
    }

    private List<String> candidatesExcept(List<String> excluded, ClassLoader loader) {
        List<Pattern> exclusions = excluded.stream().map(TestDiscovery::pattern).toList();
        return scanned.stream().flatMap(TestDiscovery::candidatesIn).map(name -> specOrClass(name, loader)).distinct()
                .filter(name -> exclusions.stream().noneMatch(exclusion -> exclusion.matcher(name).matches())).toList();
    }

    private static Stream<String> candidatesIn(Path entry) {
        Pattern candidate = Files.isDirectory(entry) ? IN_DIRECTORY : IN_JAR;
        return TargetClassPath.classNames(entry).stream().filter(candidate.asMatchPredicate());
    }

    /** Returns true if a loader has a class, or a multi-JVM spec, with the given name. */
    private static boolean exists(String className, ClassLoader loader) {
        return loader.getResource(className.replace('.', '/') + ".class") != null
                || MultiJvmSpec.find(className, loader).isPresent();
    }

    private List<String> classes(String name, List<String> candidates, ClassLoader loader, TestFramework frameworks) {
        boolean exact = exists(name, loader);
        Predicate<String> isWanted = pattern(name).asMatchPredicate();
        List<String> matching = exact
                ? members(specOrClass(name, loader), loader).toList()
                : candidates.stream().filter(type -> namesOf(type, loader).anyMatch(isWanted)).toList();
        boolean isNamed = !name.contains("*");
        List<String> withTests = matching.stream().filter(type -> hasTests(type, loader, frameworks, isNamed)).toList();
        if (!withTests.isEmpty() || !isNamed) {
            return withTests;
        }
        if (!matching.isEmpty() && isBaseOfNodeClasses(matching.get(0), loader)) {
            throw new UsageException(matching.get(0) + " needs several JVMs; run a subclass whose name ends in"
                    + " MultiJvmNode1");
        }
        if (!matching.isEmpty()) {
            throw noTests(matching.get(0));
        }
        List<String> known = candidates.stream()
                .map(type -> name.contains(".") ? type : type.substring(type.lastIndexOf('.') + 1)).toList();
        throw new UsageException("cannot find class '" + name + "' on the classpath" + Similarity.hint(name, known));
    }

    /** Returns the names that select a class or a spec: its own, and those of its node classes. */
    private static Stream<String> namesOf(String name, ClassLoader loader) {
        return Stream.concat(
                Stream.of(name), MultiJvmSpec.find(name, loader).stream().flatMap(spec -> spec.nodeClasses().stream()));
    }

    /**
     * Returns true if a class has tests, or cannot be loaded and should therefore be reported as a failure. Library
     * jars contain such classes too, so a class in a jar counts only if the user specified the class or the jar.
     */
    private boolean hasTests(String name, ClassLoader loader, TestFramework frameworks, boolean named) {
        String className = MultiJvmSpec.find(name, loader).map(spec -> spec.nodeClasses().get(0)).orElse(name);
        try {
            return frameworks.hasTests(Class.forName(className, false, loader)) && !isBaseOfNodeClasses(name, loader);
        } catch (ClassNotFoundException | LinkageError | RuntimeException e) {
            URL file = loader.getResource(className.replace('.', '/') + ".class");
            boolean own = file.getProtocol().equals("file") || !scanned.equals(classPath);
            if (named || e instanceof RuntimeException) {
                return true;
            }
            return own && (IN_JAR.matcher(className).matches() || mentionsFramework(file));
        }
    }

    private static boolean mentionsFramework(URL classFile) {
        try (InputStream in = classFile.openStream()) {
            return FRAMEWORK.matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)).find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static UsageException noTests(String className) {
        return new UsageException(className + " has no tests that Heddle can run; it needs JUnit 5 with its engine"
                + " (junit-jupiter), JUnit 4, TestNG, ScalaTest, specs2 or MUnit on the classpath");
    }

    private static Pattern pattern(String name) {
        return Pattern.compile("(.*\\.)?" + Stream.of(name.replaceFirst("^\\*\\.", "").split("\\*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(name.contains(".") ? ".*" : "[^.]*")));
    }

    private static TestSelection union(TestSelection one, TestSelection other) {
        return one.with(one.tests().isEmpty() || other.tests().isEmpty()
                ? List.of()
                : Stream.concat(one.tests().stream(), other.tests().stream()).distinct().toList());
    }
}

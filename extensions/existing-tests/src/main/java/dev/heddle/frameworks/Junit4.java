package dev.heddle.frameworks;

import dev.heddle.harness.support.text.ScalaParts;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult.Status;
import dev.heddle.system.suite.TestSelection;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Request;
import org.junit.runner.RunWith;
import org.junit.runner.Runner;
import org.junit.runner.manipulation.Filter;
import org.junit.runner.manipulation.NoTestsRemainException;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;
import org.junit.runners.JUnit4;

/** The adapter for JUnit 4 and its runners, including MUnit. */
final class Junit4 implements TestFramework {
    @Override
    public boolean hasTests(Class<?> type) {
        RunWith runner = runWith(type);
        if (runner != null) {
            // Skip suites, which only list other classes, and ScalaTest, which runs through sbt's test interface.
            String name = runner.value().getName();
            return !name.equals("org.junit.runners.Suite") && !isForScalaTest(name, type);
        }
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            if (declaring.getName().equals("junit.framework.TestCase")
                    || Stream.of(declaring.getDeclaredMethods()).anyMatch(Junit4::isTest)) {
                return true;
            }
        }
        return false;
    }

    /** A ScalaTest suite can name the runner of specs2 by mistake, because sbt ignores the annotation. */
    private static boolean isForScalaTest(String runner, Class<?> type) {
        if (!runner.startsWith("org.specs2.")) {
            return runner.startsWith("org.scalatest");
        }
        try {
            return Class.forName("org.scalatest.Suite", false, type.getClassLoader()).isAssignableFrom(type);
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** Returns the annotation that names a class's runner, or null. Ignores the runner that started Heddle. */
    private static @Nullable RunWith runWith(Class<?> type) {
        RunWith runner = type.getAnnotation(RunWith.class);
        boolean ours = runner != null && runner.value().getName().startsWith("dev.heddle.junit.");
        return ours ? runWith(type.getSuperclass()) : runner;
    }

    private static Runner runner(Class<?> type) {
        RunWith named = runWith(type);
        if (named == type.getAnnotation(RunWith.class)) {
            return Request.aClass(type).getRunner();
        }
        try {
            return (named == null ? JUnit4.class : named.value()).getConstructor(Class.class).newInstance(type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create the runner for " + type.getName(), e);
        }
    }

    private static boolean isTest(Method method) {
        return method.isAnnotationPresent(Test.class);
    }

    @Override
    public void list(Class<?> type, TestProgress progress) {
        tests(runner(type).getDescription()).forEach(test -> progress.listed(
                name(test, TestSelection.parse(type.getName())),
                Stream.concat(test.getAnnotations().stream(), Stream.of(type.getAnnotations())).flatMap(Junit4::tags)
                        .toList()));
    }

    /** Returns the names of JUnit's categories, or of an MUnit tag. */
    private static Stream<String> tags(Object annotation) {
        if (annotation instanceof Category category) {
            return Stream.of(category.value()).flatMap(Junit4::withSupertypes).map(Class::getName);
        }
        Class<?> tag = ScalaParts.implementing(annotation.getClass(), "munit.Tag");
        try {
            return tag == null ? Stream.empty() : Stream.of((String) tag.getMethod("value").invoke(annotation));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the tag " + annotation, e);
        }
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()),
                Stream.of(type.getInterfaces())).flatMap(Junit4::withSupertypes));
    }

    @Override
    public void run(Class<?> type, TestSelection selection, TestProgress progress) {
        Runner runner = runner(type);
        try {
            if (!selection.tests().isEmpty()) {
                new Selected(selection).apply(runner);
            }
        } catch (NoTestsRemainException none) {
            return;
        }
        tests(runner.getDescription()).map(test -> name(test, selection)).filter(selection::includes)
                .forEach(progress::planned);
        JUnitCore junit = new JUnitCore();
        junit.addListener(new Reporter(selection, progress));
        junit.run(runner);
    }

    private static Stream<Description> tests(Description root) {
        return root.getMethodName() != null && root.isTest()
                ? Stream.of(root)
                : root.getChildren().stream().flatMap(Junit4::tests);
    }

    private static String name(Description test, TestSelection selection) {
        String outer = selection.className() + "$";
        String nested = test.getClassName().startsWith(outer) ? test.getClassName().substring(outer.length()) : "";
        if (test.getMethodName() == null) {
            return TestProgress.FIXTURE;
        }
        return nested.isEmpty() ? test.getMethodName() : nested + "." + test.getMethodName();
    }

    private static final class Selected extends Filter {
        private final TestSelection selection;

        Selected(TestSelection selection) {
            this.selection = selection;
        }

        @Override
        public boolean shouldRun(Description description) {
            return tests(description).anyMatch(test -> selection.includes(name(test, selection)));
        }

        @Override
        public String describe() {
            return String.join(", ", selection.tests());
        }
    }

    private static final class Reporter extends RunListener {
        private final TestSelection selection;
        private final TestProgress progress;

        /** The result of the running test so far, or null between two tests. */
        private @Nullable Status status;
        private @Nullable Throwable thrown;

        Reporter(TestSelection selection, TestProgress progress) {
            this.selection = selection;
            this.progress = progress;
        }

        @Override
        public void testStarted(Description test) {
            status = Status.PASSED;
            thrown = null;
            progress.started(name(test, selection));
        }

        @Override
        public void testFailure(Failure failure) {
            if (status == null) {
                progress.finished(name(failure.getDescription(), selection), Status.FAILED, failure.getException());
            } else if (status != Status.FAILED) {
                status = Status.FAILED;
                thrown = failure.getException();
            }
        }

        @Override
        public void testAssumptionFailure(Failure failure) {
            testIgnored(failure.getDescription());
        }

        @Override
        public void testIgnored(Description test) {
            if (status == null) {
                tests(test).forEach(one -> progress.finished(name(one, selection), Status.SKIPPED, null));
            } else if (status == Status.PASSED) {
                // MUnit reports a test as started before reporting it as ignored.
                status = Status.SKIPPED;
            }
        }

        @Override
        public void testFinished(Description test) {
            if (status != null) {
                progress.finished(name(test, selection), status, thrown);
            }
            status = null;
        }
    }
}

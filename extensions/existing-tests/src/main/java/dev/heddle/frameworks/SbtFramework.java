package dev.heddle.frameworks;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.support.text.ScalaParts;
import dev.heddle.system.suite.MultiJvmSpec;
import dev.heddle.system.suite.TestFramework;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestResult.Status;
import dev.heddle.system.suite.TestSelection;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sbt.testing.AnnotatedFingerprint;
import sbt.testing.Event;
import sbt.testing.Fingerprint;
import sbt.testing.Framework;
import sbt.testing.Logger;
import sbt.testing.NestedTestSelector;
import sbt.testing.Runner;
import sbt.testing.Selector;
import sbt.testing.SubclassFingerprint;
import sbt.testing.SuiteSelector;
import sbt.testing.Task;
import sbt.testing.TaskDef;
import sbt.testing.TestSelector;
import sbt.testing.TestWildcardSelector;

/** A framework that implements sbt's test interface, such as ScalaTest or specs2. */
final class SbtFramework implements TestFramework {
    private final String name;
    private final ClassLoader loader;

    /** @param name the name of the class that implements {@link Framework} */
    SbtFramework(String name, ClassLoader loader) {
        this.name = name;
        this.loader = loader;
    }

    private Framework create() {
        try {
            return Class.forName(name, true, loader).asSubclass(Framework.class).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + name, e);
        }
    }

    @Override
    public boolean hasTests(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && !isAnnotated(type, "org.scalatest.DoNotDiscover")
                && fingerprint(create(), type).isPresent();
    }

    private Optional<Fingerprint> fingerprint(Framework framework, Class<?> type) {
        return Stream.of(framework.fingerprints()).filter(fingerprint -> matches(fingerprint, type)).findFirst();
    }

    private boolean matches(Fingerprint fingerprint, Class<?> type) {
        if (fingerprint instanceof AnnotatedFingerprint annotated) {
            return !annotated.isModule() && isAnnotated(type, annotated.annotationName());
        }
        SubclassFingerprint subclass = (SubclassFingerprint) fingerprint;
        try {
            Class<?> base = Class.forName(subclass.superclassName(), false, loader);
            if (subclass.isModule()) {
                // A Scala object is an instance of a second class, whose name ends with a dollar sign.
                return base.isAssignableFrom(Class.forName(type.getName() + "$", false, loader));
            }
            return base.isAssignableFrom(type) && (!subclass.requireNoArgConstructor()
                    || Stream.of(type.getConstructors()).anyMatch(one -> one.getParameterCount() == 0));
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    private static boolean isAnnotated(Class<?> type, String annotation) {
        return Stream.of(type.getAnnotations()).anyMatch(one -> one.annotationType().getName().equals(annotation));
    }

    /** Asks a ScalaTest suite for its tests, which sbt's interface cannot do. */
    @Override
    public void list(Class<?> type, TestProgress progress) {
        try {
            Object suite = type.getConstructor().newInstance();
            Map<?, ?> tags =
                    (Map<?, ?>) Objects.requireNonNull(ScalaParts.toJava(type.getMethod("tags").invoke(suite)));
            strings(type.getMethod("testNames").invoke(suite))
                    .forEach(test -> progress.listed(test, strings(tags.get(test))));
        } catch (ReflectiveOperationException unknown) {
            // The tests remain unknown, and a failure is attributed to the whole class.
        }
    }

    private static List<String> strings(@Nullable Object set) {
        return ScalaParts.toJava(set) instanceof List<?> all ? all.stream().map(String::valueOf).toList() : List.of();
    }

    @Override
    public void run(Class<?> type, TestSelection selection, TestProgress progress) {
        Framework framework = create();
        Selector[] selectors = selection.tests().isEmpty()
                ? new Selector[] {new SuiteSelector()}
                : selection.tests().stream().map(test -> selector(type, test)).toArray(Selector[]::new);
        TaskDef suite = new TaskDef(type.getName(), fingerprint(framework, type).orElseThrow(), true, selectors);
        Runner runner = framework.runner(arguments(), new String[0], loader);
        selection.tests().forEach(progress::planned);
        startNext(progress);
        execute(runner.tasks(new TaskDef[] {suite}), progress);
        runner.done();
    }

    /** The node classes of a multi-JVM spec usually append their own names to those of the tests. */
    private static Selector selector(Class<?> type, String test) {
        return MultiJvmSpec.nameOf(type.getName()).isPresent() ? new TestWildcardSelector(test)
                : new TestSelector(test);
    }

    /** Returns the argument by which the build extends ScalaTest's timeouts, if there is one. */
    private String[] arguments() {
        String factor = System.getProperty("heddle.spanScaleFactor");
        return factor != null && name.startsWith("org.scalatest.") ? new String[] {"-F", factor} : new String[0];
    }

    private static void execute(Task[] tasks, TestProgress progress) {
        for (Task task : tasks) {
            execute(task.execute(event -> report(event, progress), new Logger[0]), progress);
        }
    }

    private static void report(Event event, TestProgress progress) {
        Status status = switch (event.status()) {
            case Success -> Status.PASSED;
            case Failure, Error -> Status.FAILED;
            default -> Status.SKIPPED;
        };
        String test = testOf(event);
        if (status == Status.FAILED || !test.equals(TestProgress.FIXTURE)) {
            progress.finished(test, status, event.throwable().isDefined() ? event.throwable().get() : null);
            startNext(progress);
        }
    }

    private static String testOf(Event event) {
        if (event.selector() instanceof TestSelector own) {
            return own.testName();
        }
        if (event.selector() instanceof NestedTestSelector nested) {
            return nested.suiteId() + "." + nested.testName();
        }
        return TestProgress.FIXTURE;
    }

    /** Infers which test runs next, because sbt's interface reports only the end of a test. */
    private static void startNext(TestProgress progress) {
        progress.planned().stream().filter(test -> !progress.results().containsKey(test)).findFirst()
                .ifPresent(progress::started);
    }
}

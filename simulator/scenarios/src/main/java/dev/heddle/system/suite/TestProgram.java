package dev.heddle.system.suite;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.DataRace;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.error.HookError;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A program that runs tests in one or more simulated JVMs. It handles one execution at a time. */
public final class TestProgram {
    private static final int SEARCH_PATIENCE = 3;

    /** The path suffixes of the directories and jars in which builds keep their tests. */
    private static final Pattern OF_TESTS =
            Pattern.compile("(/(test|it)-classes|/test(Fixtures)?|/\\w+Test|-(tests?|test-fixtures)\\.jar!)/$");

    private final List<TestJvm> jvms;
    private final TestFramework framework;
    private final TestSelection selection;
    private final Predicate<String> application;
    private final MovedProblems problems = new MovedProblems();
    private volatile TestProgress progress = new TestProgress(() -> 0);
    private volatile boolean dockerHidden;
    private volatile boolean requiresTest;

    /** @param application accepts the names of the user's own classes */
    public TestProgram(
            List<TestJvm> jvms, TestFramework framework, TestSelection selection, Predicate<String> application) {
        this.jvms = List.copyOf(jvms);
        this.framework = framework;
        this.selection = selection;
        this.application = application;
    }

    /**
     * Returns the factor by which a test's limits are extended in an execution. Only the default schedule, whose seed
     * is 0, uses the unscaled limits. Otherwise a test that nearly reaches a limit in the default schedule would exceed
     * it in other schedules, and appear to be flaky.
     */
    public static int patience(long seed) {
        return isDefaultSchedule(seed) ? 1 : SEARCH_PATIENCE;
    }

    public static boolean isDefaultSchedule(long seed) {
        return seed == 0;
    }

    /** Returns true if the calling thread works for the user's code, and not for a framework that it has called. */
    public boolean isInCodeOfTest() {
        Predicate<String> isOwn = name -> ApplicationCode.contains(name) && application.test(name);
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .takeWhile(name -> !SpecialCase.HIDES_ITS_VARIATION.appliesTo(name)).anyMatch(isOwn));
    }

    public ClassLoader loader() {
        return jvms.get(0).type().getClassLoader();
    }

    public String className() {
        return selection.className();
    }

    public List<String> jvmNames() {
        return jvms.stream().map(TestJvm::name).toList();
    }

    /** Sets whether the next executions run as on a machine without Docker. */
    public void setDockerHidden(boolean hidden) {
        dockerHidden = hidden;
    }

    public boolean isDockerHidden() {
        return dockerHidden;
    }

    /** Makes an execution end with an error if the test of an invariant does not exist. Returns this program. */
    public TestProgram requiringTest() {
        requiresTest = true;
        return this;
    }

    /** Begins an execution, and returns its progress. */
    public TestProgress begin(LongSupplier step) {
        progress = new TestProgress(step, jvmNames());
        return progress;
    }

    /** Returns the progress of the latest execution. */
    public TestProgress progress() {
        return progress;
    }

    /** Runs the tests of the JVM with the given 0-based index, on the calling thread. */
    public void run(int index, TestProgress receiver) {
        TestJvm jvm = jvms.get(index);
        jvm.properties().forEach(System::setProperty);
        if (selection.tests().equals(List.of(TestSelection.LIST))) {
            framework.list(jvm.type(), receiver);
        } else {
            framework.run(jvm.type(), new TestSelection(jvm.type().getName(), selection.tests()), receiver);
        }
    }

    /** Returns the innermost line of the user's code in a stack, as {@code RoomsTest.java:38}, or an empty string. */
    public String location(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> frame.getLineNumber() > 0 && application.test(frame.getClassName()))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .findFirst().orElse("");
    }

    /**
     * Returns true if one side of a race is in test code. That includes a test which calls into an actor's
     * objects, as white-box tests do.
     */
    public boolean takesPartIn(DataRace race) {
        boolean withActor = race.sides().size() == 1 || race.sides().stream().anyMatch(DataRace.Side::inActor);
        for (DataRace.Side side : race.sides()) {
            // A test that calls into an actor's objects is further up the stack than the access.
            boolean isCallIntoActor = withActor && !side.inActor();
            long frames = isCallIntoActor ? side.stack().size() : 1;
            if (side.stack().stream().limit(frames).anyMatch(frame -> isTestCode(frame.getClassName()))) {
                return true;
            }
        }
        return false;
    }

    private boolean isTestCode(String className) {
        String resource = className.replace('.', '/') + ".class";
        String url = Objects.toString(loader().getResource(resource), "");
        String classPathEntry = url.substring(0, Math.max(0, url.length() - resource.length()));
        boolean isInTestClass = (className + "$").startsWith(selection.className() + "$");
        return isInTestClass || OF_TESTS.matcher(classPathEntry).find();
    }

    /** Returns the description of a test's failure. */
    public TestFailure failure(TestResult result) {
        if (result.uncontrolled() != null) {
            return TestFailure.ofExcess(result.uncontrolled(), this::location);
        }
        TestFailure failure = TestFailure.of(result.thrown(), this::location);
        return result.jvm().isEmpty() ? failure : failure.in(result.jvm());
    }

    /** Returns the invariant that a test's threads do not have the given problem, even on other lines. */
    public Invariant threadsFinish(TestCheck check) {
        return invariant(ThreadProblem.INVARIANT, check.test(), () -> null,
                () -> problems.find(check, progress).map(problem -> problem.failure().violation()).orElse(null));
    }

    /** Returns the invariant that a test does not fail. */
    public Invariant passes(String test) {
        return invariant(TestFailure.INVARIANT, test, () -> {
            TestResult result = progress.result(test);
            return result == null || result.status() != TestResult.Status.FAILED ? null : failure(result).violation();
        }, () -> null);
    }

    private Invariant invariant(
            String id, String test, Supplier<@Nullable Violation> afterStep, Supplier<@Nullable Violation> atEnd) {
        return new Invariant() {
            @Override
            public String id() {
                return id;
            }

            @Override
            public Monitor newMonitor() {
                return new Monitor() {
                    @Override
                    public @Nullable Violation afterStep(Cluster cluster, int acted) {
                        return afterStep.get();
                    }

                    @Override
                    public @Nullable Violation atEnd(Cluster cluster, boolean afterRecovery) {
                        checkHasRun(test);
                        return atEnd.get();
                    }
                };
            }
        };
    }

    private void checkHasRun(String test) {
        // A fixture that fails or is skipped accounts for its tests.
        boolean isMissing = progress.result(test) == null && progress.result(TestProgress.FIXTURE) == null;
        if (requiresTest && isMissing && progress.isComplete() && !test.equals(TestProgress.FIXTURE)) {
            throw HookError.wrong("the test " + className() + "#" + test,
                    "does not exist; correct the schedule's target");
        }
    }
}

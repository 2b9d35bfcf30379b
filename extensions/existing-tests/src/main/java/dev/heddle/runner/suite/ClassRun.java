package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.MissingOption;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The run of one test class. Several workers may run its schedules concurrently, but it is evaluated only while no
 * schedule is running. No class can prevent another from running.
 */
final class ClassRun {
    private final TestSelection selection;
    private final FailureFiles files;
    private final BooleanSupplier stopped;
    private final ClassSearch search;
    private final ClassVerdicts verdicts;
    private final NormalResults withoutHeddle;

    /** A rerun of the same schedules with fresh classes, used only after a failure that does not reproduce. */
    private final ClassSearch repetition;
    private final ClassVerdicts repeatedVerdicts;

    /** The reason why the class cannot be run, or null. */
    private volatile @Nullable Throwable broken;
    /** The number of tests with confirmed failures when the class was last evaluated. */
    private volatile long judgedFailures;

    /** @param stopped returns true if the run has to end early */
    ClassRun(TestSelection selection, FailureFiles files, NormalResults.Runs normalRuns, BooleanSupplier stopped) {
        this.selection = selection;
        this.files = files;
        this.stopped = stopped;
        search = new ClassSearch(selection, files.options(), files.listener()::note, stopped);
        verdicts = new ClassVerdicts(selection, files, stopped);
        repetition = new ClassSearch(selection, files.options().withoutRewrites(), _ -> {}, stopped);
        repeatedVerdicts = new ClassVerdicts(selection, files, stopped);
        // A class may be judged several times, and each run without Heddle starts a JVM.
        Map<TestSelection, Map<String, NormalRun.Result>> cache = new HashMap<>();
        withoutHeddle = new NormalResults(
                (tests, reason, limit) -> cache.computeIfAbsent(tests, any -> normalRuns.run(tests, reason, limit)));
    }

    String className() {
        return selection.className();
    }

    Set<Remark> remarks() {
        return search.remarks();
    }

    /** Returns the number of tests that run a changed line. */
    int changedTests() {
        return search.changedTests();
    }

    ClassProgress classProgress() {
        return broken == null ? search.classProgress() : search.classProgress().ended();
    }

    /** Returns true if a failure should be explained before the class runs more schedules. */
    boolean hasNewFailure() {
        return files.options().plan().isTimed() && classProgress().settledFailures() > judgedFailures;
    }

    /** @throws UsageException if the classpath is not usable, or a replayed schedule does not match */
    void runSchedule(TestExecutor executor, int number) {
        executor.load();
        try {
            search.run(executor, number);
        } catch (RuntimeException | LinkageError | HookError e) {
            giveUp(executor, e);
        }
    }

    /**
     * Returns the verdicts for the schedules run so far, and saves their failures. A class that cannot be run counts as
     * failed.
     */
    List<TestVerdict> judge(TestExecutor executor) {
        judgedFailures = classProgress().settledFailures();
        try {
            return broken == null ? compared(executor) : List.of(notRun(selection, broken));
        } catch (RuntimeException | LinkageError | HookError e) {
            giveUp(executor, e);
            return List.of(notRun(selection, e));
        }
    }

    private List<TestVerdict> compared(TestExecutor executor) {
        ClassVerdicts.Result result = verdicts.of(search, executor);
        if (!result.repeatable() && !stopped.getAsBoolean()) {
            // Another class may have caused the failure, through the static state of a library.
            executor.reload();
            for (int i = repetition.classProgress().interleavings(); i < search.classProgress().interleavings(); i++) {
                repetition.run(executor, i);
            }
            result = repeatedVerdicts.of(repetition, executor);
        }
        return stopped.getAsBoolean() ? result.verdicts() : withoutHeddle.compared(result);
    }

    private void giveUp(TestExecutor executor, Throwable cause) {
        broken = cause;
        if (cause instanceof UsageException usage && endsWholeRun(usage)) {
            throw usage;
        }
        executor.reload();
    }

    private boolean endsWholeRun(UsageException mistake) {
        boolean onlyReplays = files.options().plan().executions() == 0;
        boolean isFatal = mistake.getCause() instanceof HookError error && error.isFatal();
        return onlyReplays || isFatal;
    }

    static TestVerdict notRun(TestSelection selection, Throwable cause) {
        boolean unloadable = cause instanceof UsageException || cause instanceof LinkageError;
        List<String> details = unloadable ? List.of() : Stream.concat(
                Stream.of("this is a bug in Heddle; please report it with the following output:"),
                new UncontrolledBehavior("", "", cause).stack().stream()).toList();
        String reason = cause instanceof UsageException ? cause.getMessage() : cause + MissingOption.hint(cause);
        return new TestVerdict(selection.className(), TestProgress.FIXTURE, Status.FAILED,
                TestVerdict.Executions.NONE, "cannot be run: " + reason, details, null);
    }
}

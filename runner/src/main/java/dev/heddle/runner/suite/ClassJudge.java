package dev.heddle.runner.suite;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.failure.UncontrolledBehavior;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.runner.UsageException;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs test classes, one after the other. No class can keep the next from running. */
final class ClassJudge implements AutoCloseable {
    /** Held for reading while a class runs beside others, and for writing while a class runs alone. */
    private static final ReadWriteLock ISOLATION = new ReentrantReadWriteLock(true);

    private final TestExecutor executor;
    private final PlainResults plain;
    private final Consumer<String> notes;
    private final BooleanSupplier stopped;

    /** @param stopped returns true if the run has to end early */
    ClassJudge(TestClasses classes, PlainResults plain, Consumer<String> notes, BooleanSupplier stopped) {
        executor = new TestExecutor(classes, stopped);
        this.plain = plain;
        this.notes = notes;
        this.stopped = stopped;
    }

    /**
     * Returns the verdicts of the selected tests, and saves their failures. A class that cannot be run has failed.
     *
     * @throws UsageException if the class path is not usable, or a schedule that is replayed does not fit
     */
    List<TestVerdict> judge(TestSelection selection, SuiteOptions options) {
        executor.load();
        FailureFiles files = new FailureFiles(options, notes);
        try {
            ClassRun.Result run = holding(ISOLATION.readLock(), new ClassRun(executor, selection, files, stopped));
            if (!run.repeatable() && !stopped.getAsBoolean()) {
                // Another class may have caused the failure, through a file or through the static state of a library.
                executor.reload();
                run = holding(ISOLATION.writeLock(), new ClassRun(executor, selection, files, stopped));
            }
            return stopped.getAsBoolean() ? run.verdicts() : plain.compared(run);
        } catch (RuntimeException | LinkageError | HookError e) {
            if (e instanceof UsageException usage && options.executions() == 0) {
                throw usage;
            }
            executor.reload();
            return List.of(notRun(selection, e));
        }
    }

    private static ClassRun.Result holding(Lock lock, ClassRun run) {
        lock.lock();
        try {
            return run.run();
        } finally {
            lock.unlock();
        }
    }

    static TestVerdict notRun(TestSelection selection, Throwable cause) {
        boolean unloadable = cause instanceof UsageException || cause instanceof LinkageError;
        List<String> details = unloadable ? List.of() : Stream.concat(
                Stream.of("this is a bug in Heddle; please report it with these lines:"),
                new UncontrolledBehavior("", "", cause).stack().stream()).toList();
        return new TestVerdict(selection.className(), TestProgress.FIXTURE, TestVerdict.Kind.FAILED,
                new TestVerdict.Executions(0, 0, null, 0),
                "cannot be run: " + (cause instanceof UsageException ? cause.getMessage() : cause), details, null);
    }

    @Override
    public void close() {
        executor.close();
    }
}

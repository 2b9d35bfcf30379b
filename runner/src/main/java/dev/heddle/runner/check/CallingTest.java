package dev.heddle.runner.check;

import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.TestStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The test that called Heddle. Creates the errors for its failed cases.
 *
 * @param method the test method
 * @param stack the stack trace to use for failures
 */
public record CallingTest(String testClass, String method, StackTraceElement[] stack) {
    private static final String RUNNER = "dev.heddle.runner.";
    private static final int MAX_CAUSES = 16;

    /** Returns an instance for a test method. Failure stack traces contain only this method. */
    public static CallingTest ofMethod(String testClass, String method) {
        return new CallingTest(testClass, method,
                new StackTraceElement[] {new StackTraceElement(testClass, method, null, -1)});
    }

    /** Returns the test that called {@code Heddle}. Failure stack traces start at the caller. */
    static CallingTest ofCaller(String scenario) {
        List<StackTraceElement> stack = Stream.of(new Throwable().getStackTrace())
                .dropWhile(frame -> frame.getClassName().startsWith("dev.heddle.Heddle")
                        || frame.getClassName().equals(Fuzzer.class.getName())
                        || frame.getClassName().startsWith(RUNNER))
                .toList();
        StackTraceElement caller = stack.get(0);
        String method = caller.getMethodName().contains("$") ? scenario : caller.getMethodName();
        return new CallingTest(caller.getClassName(), method, stack.toArray(StackTraceElement[]::new));
    }

    /**
     * Ends a test case with its result. Prints the notes of a case that passed.
     *
     * @param prefix the beginning of each message, which names the case
     */
    void announce(String prefix, CaseResult result) {
        if (result.status() == TestStatus.SKIPPED) {
            throw new StaleScheduleException(result.text(prefix));
        } else if (result.status() == TestStatus.FAILED) {
            AssertionError error = new AssertionError(result.text(prefix));
            error.setStackTrace(stack);
            throw error;
        }
        result.details().forEach(note -> TestLog.print(prefix + note));
    }

    /** Returns the error for a mistake in the scenario or the settings. Its stack trace shows only the user's code. */
    UsageException mistake(Throwable reported) {
        Throwable origin = Stream.iterate(reported, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                .reduce(reported, (outer, cause) -> cause);
        Stream<StackTraceElement> scenario = Stream.of(origin.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().startsWith(RUNNER))
                .filter(frame -> ApplicationCode.contains(frame.getClassName()));
        UsageException error = new UsageException(reported.getMessage());
        error.setStackTrace(
                Stream.concat(scenario, Stream.of(stack)).distinct().toArray(StackTraceElement[]::new));
        return error;
    }

    /** Returns the command that replays a single schedule. */
    String replay(Path schedule) {
        return BuildTool.present().replay(testClass, method, schedule);
    }
}

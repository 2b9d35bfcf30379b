package dev.heddle.runner.embedded;

import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.BuildTool;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The test that called Heddle. Creates the errors for its failed cases.
 *
 * @param method the test method
 * @param stack the stack trace to use for failures
 */
public record CallingTest(String testClass, String method, StackTraceElement[] stack) {
    private static final String RUNNER = "dev.heddle.runner.";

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

    /** Ends a test case with its result. Prints the notes of a case that passed, and otherwise throws. */
    void announce(TestCase ended) {
        CaseResult result = ended.result();
        String prefix = ended.schedule().isPresent() ? ended.name() + ": " : "";
        switch (result.status()) {
            case PASSED -> result.details().forEach(note -> TestLog.print(prefix + note));
            case SKIPPED -> throw new SkippedCaseException(result.text(prefix));
            case INVALID -> throw mistake((Problem.Mistake) result.problem().orElseThrow());
            default -> {
                // The framework has named a search before it was known how many executions would finish.
                boolean lacksCount = ended.schedule().isEmpty() && result.status() == Status.INCONCLUSIVE;
                List<String> count = lacksCount ? List.of("(" + ended.name() + ")") : List.of();
                AssertionError error = new AssertionError(result.with(count).text(prefix));
                error.setStackTrace(stack);
                throw error;
            }
        }
    }

    /** Returns the error for a mistake in the scenario or the settings. Its stack trace shows only the user's code. */
    UsageException mistake(Problem.Mistake mistake) {
        UsageException error = new UsageException(InertText.of(mistake.headline()));
        error.setStackTrace(Stream.concat(mistake.frames().stream(), Stream.of(stack).map(Problem.Frame::of)).distinct()
                .map(Problem.Frame::element).toArray(StackTraceElement[]::new));
        return error;
    }

    /** Returns the command that replays a single schedule. */
    String replay(Path schedule) {
        return BuildTool.present().replay(testClass, method, schedule);
    }
}

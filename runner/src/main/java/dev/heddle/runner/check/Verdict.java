package dev.heddle.runner.check;

import dev.heddle.harness.schedule.ApplicationCode;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.world.UncontrolledBehavior;
import dev.heddle.runner.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Builds the failures of a test.
 *
 * @param method the test method
 * @param stack the stack trace of failures
 */
public record Verdict(String testClass, String method, StackTraceElement[] stack) {
    private static final String RUNNER = "dev.heddle.runner.";
    private static final int MAX_CAUSES = 16;
    private static final int MAX_LINES = 200;
    private static final int HEAD = 60;

    /** Returns the builder for a test method. The stack trace of failures contains only this method. */
    public static Verdict ofMethod(String testClass, String method) {
        return new Verdict(testClass, method,
                new StackTraceElement[] {new StackTraceElement(testClass, method, null, -1)});
    }

    /**
     * Returns the builder for the test that called {@code Heddle}. The stack trace of failures begins with the caller.
     */
    static Verdict ofCaller(String scenario) {
        List<StackTraceElement> stack = Stream.of(new Throwable().getStackTrace())
                .dropWhile(frame -> frame.getClassName().startsWith("dev.heddle.Heddle")
                        || frame.getClassName().startsWith(RUNNER))
                .toList();
        StackTraceElement caller = stack.get(0);
        String method = caller.getMethodName().contains("$") ? scenario : caller.getMethodName();
        return new Verdict(caller.getClassName(), method, stack.toArray(StackTraceElement[]::new));
    }

    /** Returns the lines of a trace without the schedule's header. */
    static List<String> lines(String trace) {
        return trace.lines().dropWhile(line -> !line.isEmpty()).skip(1).toList();
    }

    /** Returns a failure in three parts: the problem, the explanation, and what to do. */
    AssertionError failure(List<String> what, List<String> how, List<String> next) {
        List<String> lines = new ArrayList<>(what);
        lines.add("");
        lines.addAll(folded(how));
        lines.add("");
        lines.addAll(next);
        AssertionError error = new AssertionError(String.join(System.lineSeparator(), lines));
        error.setStackTrace(stack);
        return error;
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

    /** Returns the lines, without the middle if there are too many. */
    private static List<String> folded(List<String> lines) {
        if (lines.size() <= MAX_LINES) {
            return lines;
        }
        List<String> shown = new ArrayList<>(lines.subList(0, HEAD));
        shown.add("\u2026 " + Quantity.of(lines.size() - MAX_LINES, "line") + " omitted");
        shown.addAll(lines.subList(lines.size() - (MAX_LINES - HEAD), lines.size()));
        return shown;
    }

    /** Returns the failure of a target that did something uncontrolled. */
    AssertionError rejected(UncontrolledBehavior uncontrolled, String where, Path schedule) {
        return failure(List.of("rejected: " + uncontrolled.what(), "  " + where), uncontrolled.details(),
                List.of("a thread that hangs cannot be stopped: it keeps running in this JVM until the tests"
                                + " end", "replay it alone:", "  " + replay(schedule)));
    }

    /** Returns the command that replays a single schedule. */
    String replay(Path schedule) {
        return BuildTool.present().replay(testClass, method, schedule);
    }
}

package dev.heddle.runner.check;

import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.TestStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a test case. JUnit and the Maven plugin present it without re-evaluating it. A mistake in the scenario
 * or the settings causes a {@link UsageException} instead. The component names are the JSON keys.
 *
 * @param message one line, or empty if the case passed
 * @param details the explanation and the next steps; if the case passed, the limits of what it checked
 */
public record CaseResult(TestStatus status, String message, List<String> details) {
    private static final int MAX_LINES = 200;
    /** The number of lines shown from the start and from the end of long output. */
    private static final int HEAD = 60;
    private static final int TAIL = 20;

    static CaseResult passed(List<String> notes) {
        return new CaseResult(TestStatus.PASSED, "", notes);
    }

    /** Returns a failure in three parts: the problem, the explanation, and what to do. */
    static CaseResult failed(List<String> what, List<String> how, List<String> next) {
        List<String> details = new ArrayList<>(what.subList(1, what.size()));
        details.add("");
        details.addAll(folded(how));
        details.add("");
        details.addAll(next);
        return new CaseResult(TestStatus.FAILED, what.get(0), details);
    }

    /**
     * Returns the failure for a target with uncontrolled behavior.
     *
     * @param replay the command that replays the execution
     */
    static CaseResult rejected(UncontrolledBehavior uncontrolled, String where, String replay) {
        List<String> next = new ArrayList<>();
        if (uncontrolled.hangs()) {
            next.add("a thread that hangs inside the JDK or a language runtime keeps running until the JVM exits");
        }
        next.addAll(replaying(replay));
        return failed(List.of("unsupported: " + uncontrolled.what(), "  " + where), uncontrolled.details(), next);
    }

    static List<String> replaying(String command) {
        return List.of("to replay only this schedule:", "  " + command);
    }

    /** Shortens a long stack trace to its first and last lines. */
    private static List<String> folded(List<String> lines) {
        List<String> shown = new ArrayList<>(lines);
        if (lines.size() > MAX_LINES) {
            shown.subList(HEAD, lines.size() - TAIL).clear();
            shown.add(HEAD, "\u2026 " + Quantity.of(lines.size() - HEAD - TAIL, "line") + " omitted");
        }
        return shown;
    }

    /** Returns this result with the given lines appended. */
    CaseResult with(List<String> lines) {
        return new CaseResult(status, message, Stream.concat(details.stream(), lines.stream()).toList());
    }

    /** Returns this failure with the given lines appended to its explanation. */
    CaseResult noting(List<String> lines) {
        List<String> all = new ArrayList<>(details);
        all.addAll(details.lastIndexOf(""), lines);
        return new CaseResult(status, message, all);
    }

    /** Returns the message and the details, wrapped for a build's log. */
    String text(String prefix) {
        return String.join(System.lineSeparator(),
                TextLayout.wrapResult(Stream.concat(Stream.of(prefix + message), details.stream()).toList()));
    }
}

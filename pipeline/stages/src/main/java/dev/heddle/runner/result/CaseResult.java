package dev.heddle.runner.result;

import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a {@link TestCase}.
 *
 * @param message one line, or empty if the case passed
 * @param lines the explanation and the next steps; if the case passed, the limits of what it checked
 * @param page the report page of a failure
 * @param replay the details of a replay that was meant to show a recorded violation
 */
public record CaseResult(Status status, String message, List<String> lines, Optional<Problem> problem,
        Optional<Path> page, Optional<ReplaySummary> replay) {
    private static final int MAX_LINES = 200;
    /** The number of lines shown from the start and from the end of long output. */
    private static final int HEAD = 60;
    private static final int TAIL = 20;

    public static CaseResult of(Status status, String message, List<String> lines) {
        return new CaseResult(status, message, lines, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static CaseResult passed(List<String> notes) {
        return of(Status.PASSED, "", notes);
    }

    public static CaseResult skipped(String reason, List<String> details) {
        return of(Status.SKIPPED, reason, details);
    }

    /** @param lines what is missing, followed by what would supply it */
    public static CaseResult inconclusive(List<String> lines) {
        return of(Status.INCONCLUSIVE, "inconclusive: " + lines.get(0), lines.stream().skip(1).toList());
    }

    public static CaseResult invalid(Problem.Mistake mistake) {
        return of(Status.INVALID, mistake.headline(), List.of()).causedBy(mistake);
    }

    /** Returns the verdict of a run that has only this case. */
    public Verdict verdict() {
        return status.failsBuild() ? new Verdict(status, message) : Verdict.PASS;
    }

    public Optional<Problem.Violated> violation() {
        return problem.filter(Problem.Violated.class::isInstance).map(Problem.Violated.class::cast);
    }

    public Optional<Problem.Unsupported> unsupportedAction() {
        return problem.filter(Problem.Unsupported.class::isInstance).map(Problem.Unsupported.class::cast);
    }

    /** Returns the lines that follow the message. They end with the place where the report page is now. */
    public List<String> details() {
        return Stream.concat(lines.stream(), page.map(file -> "report: " + file).stream()).toList();
    }

    public CaseResult shownIn(Optional<Path> report) {
        return new CaseResult(status, message, lines, problem, report, replay);
    }

    public CaseResult causedBy(Problem cause) {
        return new CaseResult(status, message, lines, Optional.of(cause), page, replay);
    }

    public CaseResult summarizedBy(ReplaySummary summary) {
        return new CaseResult(status, message, lines, problem, page, Optional.of(summary));
    }

    /** Returns this result with a different status and message. */
    public CaseResult as(Status otherStatus, String otherMessage) {
        return new CaseResult(otherStatus, otherMessage, lines, problem, page, replay);
    }

    /** Returns a failure in three parts: the problem, the explanation, and what to do. */
    public static CaseResult failed(Status status, List<String> what, List<String> how, List<String> next) {
        List<String> details = new ArrayList<>(what.subList(1, what.size()));
        details.add("");
        details.addAll(folded(how));
        details.add("");
        details.addAll(next);
        return of(status, what.get(0), details);
    }

    /**
     * Returns the failure for a target with uncontrolled behavior.
     *
     * @param command the command that replays the execution
     */
    public static CaseResult unsupported(Problem.Unsupported uncontrolled, String where, String command) {
        List<String> next = new ArrayList<>();
        if (uncontrolled.hangs()) {
            next.add("a thread that hangs inside the JDK or a language runtime keeps running until the JVM exits");
        }
        next.addAll(replaying(command));
        return failed(Status.UNSUPPORTED, List.of(uncontrolled.headline(), "  " + where), uncontrolled.details(), next)
                .causedBy(uncontrolled);
    }

    /** Returns the lines that show a replay command. */
    public static List<String> replaying(String command) {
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
    public CaseResult with(List<String> more) {
        List<String> all = Stream.concat(lines.stream(), more.stream()).toList();
        return new CaseResult(status, message, all, problem, page, replay);
    }

    /** Returns this failure with the given lines appended to its explanation. */
    public CaseResult noting(List<String> notes) {
        List<String> all = new ArrayList<>(lines);
        all.addAll(lines.lastIndexOf(""), notes);
        return new CaseResult(status, message, all, problem, page, replay);
    }

    /** Returns the message and the details, wrapped for a build's log. */
    public String text(String prefix) {
        return String.join(System.lineSeparator(),
                TextLayout.wrapResult(Stream.concat(Stream.of(prefix + message), details().stream()).toList()));
    }
}

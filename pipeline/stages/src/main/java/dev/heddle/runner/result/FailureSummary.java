package dev.heddle.runner.result;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.AcceptingLine;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A failing execution of a scenario, with its minimized schedule and its explanation.
 *
 * @param minimized empty if minimization was not attempted
 */
public record FailureSummary(Problem problem, Found found, Optional<MinimizerSummary> minimized, Explained explained) {
    /**
     * Orders failures so that the first one determines the exit code. Exceeding a limit depends on the machine's speed,
     * so it is last. The user's own failures precede those that follow a known defect.
     */
    public static final Comparator<FailureSummary> PRECEDENCE = Comparator.comparing(FailureSummary::exceedsLimit)
            .thenComparingInt(failure -> ExitCode.rank(failure.status().exit()))
            .thenComparing(failure -> failure.defect().isPresent());

    /**
     * The execution as the search found it.
     *
     * @param execution its number in the search, from 0
     * @param signature the failure signature; empty unless the failure is a violation
     * @param profile the search profile or the sweep trial, in one line
     */
    public record Found(long execution, String signature, FailureKind kind, String profile, SavedSchedule schedule) {

        public static Found of(FailingExecution failing, SearchOptions options, SavedSchedule schedule) {
            return new Found(failing.execution(), failing.signature(), failing.kind(),
                    options.profileOf(failing), schedule);
        }
    }

    /**
     * The explanation of the shortest schedule.
     *
     * @param steps all lines below the violation's headline, including the conclusion
     * @param conclusion the closing sentences
     * @param replay the command that replays the schedule; empty if it was not saved
     */
    public record Explained(List<String> steps, List<String> conclusion, Optional<Path> page, String replay) {

        /** @param page null if there is none */
        public static Explained of(Explanation explanation, @Nullable Path page, String replay) {
            return new Explained(explanation.body(), explanation.ending(), Optional.ofNullable(page), replay);
        }
    }

    public Optional<Problem.Violated> violation() {
        return problem instanceof Problem.Violated violated ? Optional.of(violated) : Optional.empty();
    }

    /** Returns the known defect from which the violation follows, if there is one. */
    public Optional<KnownDefect> defect() {
        return violation().flatMap(Problem.Violated::defect);
    }

    /** Returns the search's status if this is the primary failure. */
    public Status status() {
        if (problem instanceof Problem.Mistake) {
            return Status.INVALID;
        }
        return problem instanceof Problem.Unsupported ? Status.UNSUPPORTED : found.schedule.verification().ofFailure();
    }

    /** Returns false for the failure of a self-check and for a known defect, after which a search goes on. */
    public boolean endsSearch() {
        return defect().isEmpty() && violation().filter(violated -> SelfCheck.isId(violated.invariant())).isEmpty();
    }

    boolean exceedsLimit() {
        return problem instanceof Problem.Unsupported unsupported && unsupported.exceedsLimit();
    }

    /** Describes the unsupported action in the search or in the verifying replay, if there was one. */
    public Optional<String> unsupportedAction() {
        return problem instanceof Problem.Unsupported unsupported ? Optional.of(unsupported.what())
                : Optional.ofNullable(found.schedule.verification().rejection());
    }

    /** Returns true if a violation's schedule was saved and did not fail verification. */
    public boolean replayable() {
        return problem instanceof Problem.Violated && found.schedule.replayable();
    }

    /** Returns the result of minimizing, if it gave a schedule that can be replayed. */
    public Optional<MinimizerSummary.Reduced> replayableMinimized() {
        if (minimized.orElse(null) instanceof MinimizerSummary.Reduced reduced
                && reduced.shortest().schedule().replayable()) {
            return Optional.of(reduced);
        }
        return Optional.empty();
    }

    /** Returns the facts by which this failure is grouped with others. */
    FailureGroups.Member asMember() {
        return new FailureGroups.Member(found.kind, replayableMinimized().map(reduced -> reduced.shortest().needs()));
    }

    /** Returns the minimized schedule if it is usable, and otherwise the original. */
    public Optional<Path> bestSchedule() {
        return replayableMinimized().map(reduced -> reduced.shortest().schedule()).orElse(found.schedule).file();
    }

    /** Returns the violation in the {@link #bestSchedule}. The failure must be a violation. */
    public Problem.Violated shortestViolation() {
        return replayableMinimized().map(reduced -> reduced.shortest().violation()).or(this::violation).orElseThrow();
    }

    /** Returns the headline and the indented steps of the explanation, or no lines if there is none. */
    public List<String> explanation() {
        if (explained.steps.isEmpty()) {
            return List.of();
        }
        return Stream.concat(Stream.of(shortestViolation().headline()), explained.steps.stream().map("  "::concat))
                .toList();
    }

    /** Returns the line that accepts this finding in the given scenario. */
    public AcceptingLine acceptingLine(String scenario) {
        return new AcceptingLine(scenario, found.signature);
    }

    /** Returns the short form in which a question or an excused violation is shown. Its page has the steps. */
    public List<String> warningLines() {
        List<String> lines = new ArrayList<>(List.of(problem.headline()));
        violation().orElseThrow().advice().lines().forEach(line -> lines.add("  " + line));
        explained.conclusion.forEach(sentence -> lines.add("  " + sentence));
        if (explained.page.isPresent()) {
            lines.add("  see " + explained.page.get());
        } else if (found.schedule.file().isPresent()) {
            lines.add("  for its steps, replay " + found.schedule.file().get());
        }
        return lines;
    }

    /** Returns the verdict on the violated property, or on the whole scenario if the failure is not a violation. */
    TestVerdict verdict(String scenario) {
        String message = violation().isPresent() ? shortestViolation().detail()
                : unsupportedAction().orElse(problem.headline());
        List<String> details = new ArrayList<>(List.of("execution " + Quantity.of(found.execution)));
        defect().ifPresent(defect -> details.addAll(defect.lines()));
        details.addAll(explained.steps);
        TestVerdict.Saved files = bestSchedule()
                .map(file -> new TestVerdict.Saved(file, explained.page.orElse(null), explained.replay)).orElse(null);
        String signature = violation().map(Problem.Violated::signature).orElse("");
        Status shown = status() == Status.UNSUPPORTED ? Status.UNSUPPORTED : Status.FAILED;
        return new TestVerdict(
                scenario, signature, shown, TestVerdict.Executions.ofFailure(found.execution), message, details, files);
    }
}

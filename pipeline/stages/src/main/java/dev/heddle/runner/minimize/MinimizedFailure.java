package dev.heddle.runner.minimize;

import dev.heddle.harness.search.ScheduleNeeds;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Minimized;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Verification;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.SavedSchedule;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of minimizing a schedule.
 *
 * @param minimized null if the schedule could not be minimized
 * @param schedule the saved schedule, or null
 * @param others the other violations that occurred
 * @param refusal the reason it could not be minimized, or null
 */
public record MinimizedFailure(
        @Nullable Minimized minimized, @Nullable Path schedule, Explanation explanation, List<Other> others,
        Verification verification,
        @Nullable Refusal refusal) {
    /** An execution with a different violation. Its file is null if it could not be saved. */
    public record Other(Execution execution, @Nullable Path file) {}

    /**
     * A reason why a schedule was not minimized.
     *
     * @param uncontrolled the target's uncontrolled behavior, or null
     */
    public record Refusal(int exit, String message, @Nullable UncontrolledBehavior uncontrolled) {}

    /** @param best the best schedule so far, or null */
    static MinimizedFailure refused(Refusal refusal, @Nullable Path best) {
        return new MinimizedFailure(null, best, Explanation.NONE, List.of(), Verification.NONE, refusal);
    }

    /** Returns true if a minimized schedule was saved and did not fail verification. */
    public boolean replayable() {
        return schedule != null && minimized != null && !verification.contradictsFailure();
    }

    /** Returns this result as plain data. */
    public MinimizerSummary summary() {
        if (refusal != null) {
            return new MinimizerSummary.Abandoned(refusal.message,
                    Optional.ofNullable(refusal.uncontrolled).map(Problem.Unsupported::of),
                    Optional.ofNullable(schedule));
        }
        Objects.requireNonNull(minimized);
        MinimizerSummary.Effort effort = MinimizerSummary.Effort.of(minimized);
        return new MinimizerSummary.Reduced(variant(minimized.execution(), schedule, verification),
                SavedSchedule.Counts.of(minimized.start().schedule()), effort,
                others.stream().map(other -> variant(other.execution, other.file, Verification.NONE)).toList());
    }

    private static MinimizerSummary.Variant variant(Execution execution, @Nullable Path file, Verification verified) {
        return new MinimizerSummary.Variant(SavedSchedule.of(file, execution.schedule(), verified),
                Problem.Violated.of(execution.violation()), ScheduleNeeds.of(execution.schedule()));
    }

    public int exit() {
        return refusal != null ? refusal.exit() : verification.ofFailure().exit();
    }

    /** Returns a {@linkplain #replayable replayable} schedule for display on a report page. */
    public Explainer.Shown shown() {
        return new Explainer.Shown("minimized", Objects.requireNonNull(minimized).execution().schedule(),
                Objects.requireNonNull(schedule));
    }
}

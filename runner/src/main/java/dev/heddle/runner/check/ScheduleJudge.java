package dev.heddle.runner.check;

import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.TestStatus;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;

/**
 * A test case that replays a regression schedule. It fails if an invariant is violated.
 *
 * <p>A schedule that records a violation was kept because of a bug. Once the bug is fixed, the actors often behave
 * differently and a strict replay diverges. Then the schedule is replayed leniently, and the case is skipped if no
 * invariant is violated.
 *
 * @param command the command that replays only this schedule
 */
public record ScheduleJudge(Path file, Schedule schedule, ResolvedTarget target, String command) {
    private static final int MAX_PENDING = 5;

    /**
     * Replays the schedule and evaluates the result.
     *
     * @throws UsageException if the scenario or the schedule is invalid
     */
    public CaseResult judge(RunListener listener) {
        Replay.Result strict = replay(false);
        if (!(strict.outcome() instanceof Outcome.Diverged diverged)) {
            CaseResult result = judged(strict, listener, "");
            return result.status() != TestStatus.PASSED || strict.otherServers().isEmpty()
                    ? result.with(strict.otherServers())
                    : new CaseResult(TestStatus.SKIPPED, "shows no violation, but may not have replayed exactly",
                            strict.otherServers());
        }
        Divergence divergence = diverged.divergence();
        String where = "it diverges at event " + divergence.event();
        String expected = "  expected: " + divergence.expected();
        if (schedule.header().violation().isEmpty()) {
            return CaseResult.failed(List.of("no longer replays: " + where), List.of(expected, pending(divergence)),
                    List.of("if the new behavior is intended, record the schedule again or remove it: " + file));
        }
        Replay.Result lenient = replay(true);
        CaseResult result = judged(lenient, listener,
                " (" + where + "; " + Quantity.of(lenient.skipped(), "event was", "events were") + " skipped)")
                .with(lenient.otherServers());
        return result.status() != TestStatus.PASSED ? result : new CaseResult(TestStatus.SKIPPED,
                "shows no violation, but no longer replays exactly: " + where,
                List.of(expected, "  This is normal once the bug is fixed. If messages have changed, record the"
                        + " schedule again by fuzzing the unfixed code, or remove the file."))
                .with(lenient.otherServers());
    }

    private Replay.Result replay(boolean lenient) {
        try {
            return new Replay(schedule, lenient, 1, false).run(target.target(), target.invariants());
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private CaseResult judged(Replay.Result result, RunListener listener, String how) {
        if (result.outcome() instanceof Outcome.Violated violated) {
            listener.failed(violated.violation().headline());
            return CaseResult.failed(
                    List.of(violated.violation().headline(), "  when " + file + " is replayed" + how),
                    result.explanation(target).body(),
                    CaseResult.replaying(command)).noting(result.caveats().ofFailure());
        } else if (result.outcome() instanceof Outcome.Unsupported rejected) {
            return CaseResult.rejected(rejected.uncontrolled(), file.toString(), command);
        } else if (result.outcome() instanceof Outcome.Faulty faulty) {
            throw new UsageException(faulty.error().getMessage(), faulty.error());
        }
        Verdict verdict = result.verdict();
        return verdict.passed() ? CaseResult.passed(List.of()) : CaseResult.failed(
                List.of(verdict.reason(), "  when " + file + " is replayed" + how), List.of(),
                CaseResult.replaying(command));
    }

    private static String pending(Divergence divergence) {
        List<String> shown = divergence.pending().stream().limit(MAX_PENDING).toList();
        return "  pending: " + (shown.isEmpty() ? "nothing" : String.join(", ", shown));
    }
}

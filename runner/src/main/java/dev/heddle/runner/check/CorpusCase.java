package dev.heddle.runner.check;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Divergence;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.nio.file.Path;
import java.util.List;

/**
 * Replays a schedule of the corpus, in which no invariant may break.
 *
 * <p>A schedule that records a violation was kept because of a bug. Once the bug is fixed, the actors often behave
 * differently and a strict replay diverges. Then the schedule is replayed leniently, and if nothing breaks the case is
 * stale: it neither passed nor failed.
 *
 * @param name the path in the corpus
 */
record CorpusCase(String name, Path file, ScenarioName scenario, LoadedScenario loaded, Verdict verdict)
        implements Runnable {

    @Override
    public void run() {
        Schedule schedule = ScheduleFile.read(file.toString()).schedule();
        Header header = schedule.header();
        if (!scenario.isNamedBy(header.target())) {
            throw new StaleScheduleException(file + " belongs to " + header.target() + ", this test checks "
                    + scenario.id());
        }
        ResolvedTarget target = Check.open(loaded, header);
        Replay.Result strict = replay(schedule, target, false);
        if (!(strict.outcome() instanceof Outcome.Diverged diverged)) {
            judge(strict, target, "");
            return;
        }
        String where = "it diverges at event " + diverged.divergence().event();
        if (header.violation().isEmpty()) {
            throw verdict.failure(List.of(file + " no longer replays: " + where),
                    details(diverged.divergence()),
                    List.of("if the new behavior is intended, record the schedule again or remove it: "
                            + file));
        }
        Replay.Result lenient = replay(schedule, target, true);
        judge(lenient, target, " (" + where + "; "
                + Quantity.of(lenient.skipped(), "event was", "events were") + " skipped)");
        throw new StaleScheduleException(String.join(System.lineSeparator(), stale(where, diverged.divergence())));
    }

    private static Replay.Result replay(Schedule schedule, ResolvedTarget target, boolean lenient) {
        try {
            return new Replay(schedule, lenient, 1, false).run(target.target(), target.invariants());
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private void judge(Replay.Result result, ResolvedTarget target, String how) {
        if (result.outcome() instanceof Outcome.Violated violated) {
            throw verdict.failure(
                    List.of(name() + ": " + violated.violation().headline(), "  when " + file + " is replayed" + how),
                    Verdict.lines(target.traceFormatter().of(result.executed(), violated.violation())),
                    List.of("replay it alone:", "  " + verdict.replay(file)));
        } else if (result.outcome() instanceof Outcome.Rejected rejected) {
            throw verdict.rejected(rejected.uncontrolled(), file.toString(), file);
        } else if (result.outcome() instanceof Outcome.Faulty faulty) {
            throw new UsageException(faulty.error().getMessage(), faulty.error());
        }
        result.undecided().forEach(id -> FuzzCase.NOTES.note(file + ": " + id + " is undecided (a limit was reached)"));
    }

    private static List<String> details(Divergence divergence) {
        String pending = divergence.pending().isEmpty() ? "nothing" : String.join(", ",
                divergence.pending().subList(0, Math.min(5, divergence.pending().size())));
        return List.of("  expected: " + divergence.expected(), "  pending: " + pending);
    }

    private List<String> stale(String where, Divergence divergence) {
        return List.of(
                file + " shows no violation, but no longer replays exactly: " + where,
                "  expected: " + divergence.expected(),
                "  This is normal after the bug was fixed. If messages have changed, record the schedule again by"
                        + " fuzzing with the bug, or remove the file.");
    }
}

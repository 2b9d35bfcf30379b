package dev.heddle.runner.run;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Recordings;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunContext;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.explain.Explainer;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.process.Launch;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A test case that replays a regression schedule. It fails if an invariant is violated.
 *
 * <p>A schedule that records a violation was kept because of a bug. Once the bug is fixed, the actors often behave
 * differently and a strict replay diverges. Then the schedule is replayed leniently. If that violates nothing, but has
 * to leave out an event, the schedule is stale: it cannot tell a fix from any other change.
 *
 * @param page the file for the report page of a violation
 */
record ScheduleJudge(ScheduleFile saved, ResolvedTarget target, RunContext context, Path page, Waivers waivers) {
    private static final int MAX_PENDING = 5;

    /**
     * Replays the schedule and evaluates the result.
     *
     * @throws UsageException if the scenario or the schedule is invalid
     */
    CaseResult judge(RunObserver observer) {
        Replay.Result strict = run(Replay.strict(saved.schedule()));
        if (strict.outcome() instanceof Outcome.Diverged diverged) {
            return judgeDiverged(diverged.divergence(), observer);
        }
        CaseResult result = judged(strict, observer, "");
        if (result.status() == Status.PASSED && !strict.otherServers().isEmpty()) {
            return CaseResult.skipped("shows no violation, but may not have replayed exactly", strict.otherServers());
        }
        return result.with(strict.otherServers());
    }

    private CaseResult judgeDiverged(Divergence divergence, RunObserver observer) {
        String where = "it diverges at event " + divergence.event();
        String expected = "  expected: " + divergence.expected();
        boolean wasKeptForBug = !saved.schedule().header().violation().isEmpty();
        boolean missesCall = At.pointOf(event(divergence.event())).isPresent();
        if (!wasKeptForBug && !missesCall) {
            return CaseResult.failed(Status.DIVERGED, List.of("no longer replays: " + where),
                    List.of(expected, pending(divergence)),
                    List.of("if the new behavior is intended, record the schedule again or remove it: " + file()));
        }
        Replay.Result lenient = run(Replay.lenient(saved.schedule()));
        String how = " (" + where + "; " + Quantity.of(lenient.skipped(), "event was", "events were") + " skipped)";
        CaseResult result = judged(lenient, observer, how);
        if (result.status() != Status.PASSED) {
            return result.with(lenient.otherServers());
        }
        Optional<Event> lost = lostEvent(divergence, lenient);
        if (lost.isPresent()) {
            return stale(whyLost(lost.get())).with(lenient.otherServers());
        }
        return CaseResult.skipped("shows no violation, but no longer replays exactly: " + where, List.of(expected))
                .with(lenient.otherServers());
    }

    /** Returns the first event that did not happen, even in the lenient replay. A repair may simply not be needed. */
    private Optional<Event> lostEvent(Divergence divergence, Replay.Result lenient) {
        // A preemption is never skipped, but waits in vain for its line.
        Stream<Event> unreached =
                Stream.of(event(divergence.event())).filter(event -> At.plain(event) instanceof Preempt);
        return Stream.concat(lenient.skippedEvents().stream().map(this::event), unreached)
                .filter(event -> !At.plain(event).isRepair()).findFirst();
    }

    private Event event(int number) {
        return saved.schedule().events().get(number - 1);
    }

    private static String whyLost(Event lost) {
        return At.pointOf(lost).map(point -> "the call '" + point.call().words() + "' never comes")
                .orElse("'" + At.plain(lost).line() + "' can no longer happen");
    }

    private CaseResult stale(String cause) {
        String problem = "the schedule is stale, because " + cause;
        String name = file().getFileName().toString();
        if (waivers.cover(ObligationType.REPLAYED, name)) {
            return CaseResult.skipped(problem, List.of());
        }
        String remove = "rm " + Launch.quoted(file().toString());
        String target = Launch.quoted(saved.schedule().header().target());
        return CaseResult.inconclusive(List.of(problem,
                "if its bug is fixed, retire it:", "  " + remove,
                "otherwise renew it, with your usual options (in a build, search with -Dheddle.keep=true):",
                "  " + remove + " && heddle fuzz " + target + " --keep",
                Waivers.advice(List.of(ObligationType.REPLAYED.nameFor(name)))));
    }

    private Replay.Result run(Replay replay) {
        try {
            return replay.run(target.target(), target.invariants());
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }

    private CaseResult judged(Replay.Result result, RunObserver observer, String how) {
        String origin = "  when " + file() + " is replayed" + how;
        if (result.outcome() instanceof Outcome.Violated violated) {
            boolean isRecorded = violated.violation().sameSignature(saved.schedule().header().violation());
            if (violated.defect().isPresent() && !isRecorded) {
                return stale("it now ends at the " + violated.defect().get().signature());
            }
            observer.reproduced(violated.violation().headline());
            return explained(result, violated.violation(), origin);
        }
        if (result.outcome() instanceof Outcome.Unsupported unsupported) {
            return CaseResult.unsupported(Problem.Unsupported.of(unsupported.uncontrolled()), saved.name(), command());
        }
        if (result.outcome() instanceof Outcome.Faulty faulty) {
            throw new UsageException(faulty.error().getMessage(), faulty.error());
        }
        Verdict verdict = result.verdict(waivers);
        if (verdict.passed()) {
            return Remark.Topic.OBSOLETE_COMMAND.textsIn(result.caveats().remarks()).stream().findFirst()
                    .map(kind -> stale("the scenario no longer sends '" + kind + "', and the system turns it away"))
                    .orElse(CaseResult.passed(List.of()));
        }
        return CaseResult.inconclusive(List.of(verdict.reason(), origin)).with(CaseResult.replaying(command()));
    }

    private CaseResult explained(Replay.Result result, Violation violation, String origin) {
        Header header = saved.schedule().header();
        List<String> what = new ArrayList<>(List.of(violation.headline(), origin));
        violation.defect().ifPresent(defect -> defect.lines().forEach(line -> what.add("  " + line)));
        if (!header.bugs().isEmpty() || !header.targetOptions().isEmpty()) {
            what.add("  with the seeded bugs and target options that the schedule has recorded");
        }
        Recordings recordings = new Recordings(target);
        Explanation explanation =
                recordings.explain(result.executed(), violation, Map.of(), context.control(), () -> {});
        RunFiles files = RunFiles.in(page.getParent(), header, context.listener()::note);
        String tab = file().getFileName().toString().replaceFirst("\\.schedule$", "");
        Path report = new Explainer(context, recordings, files).savePage(page.getFileName().toString(),
                List.of(new Explainer.Shown(tab, result.executed(), file())), explanation, null);
        return CaseResult.failed(Status.FAILED, what, explanation.body(), CaseResult.replaying(command()))
                .causedBy(Problem.Violated.of(violation)).noting(result.caveats().ofFailure())
                .shownIn(Optional.ofNullable(report));
    }

    private Path file() {
        return Path.of(saved.name());
    }

    private String command() {
        return context.verifier().command(file());
    }

    private static String pending(Divergence divergence) {
        List<String> shown = divergence.pending().stream().limit(MAX_PENDING).toList();
        return "  pending: " + (shown.isEmpty() ? "nothing" : String.join(", ", shown));
    }
}

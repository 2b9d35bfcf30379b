package dev.heddle.runner.run;

import dev.heddle.harness.inject.command.ForeignCommands;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.schedule.ScriptLine;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.Excerpt;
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
import dev.heddle.runner.verdict.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A test case that replays a regression schedule, and adds an explanation and the next steps to the judge's result.
 *
 * @param page the file for the report page of a violation
 */
record RegressionCase(ReplayJudge judge, ResolvedTarget target, RunContext context, Path page) {
    private static final int MAX_PENDING = 5;

    /**
     * Replays the schedule strictly, and then leniently if it has diverged and the judge allows that.
     *
     * @throws UsageException if the scenario or the schedule is invalid
     */
    CaseResult run(RunObserver observer) {
        Replay.Result strict = replay(Replay.strict(schedule()));
        if (!(strict.outcome() instanceof Outcome.Diverged diverged)) {
            return described(judge.asRegression(strict), strict, "", observer);
        }
        Divergence divergence = diverged.divergence();
        String where = "it diverges at event " + divergence.event();
        if (!judge.allowsLenientReplay(divergence)) {
            return CaseResult.failed(judge.asRegression(strict).status(), List.of("no longer replays: " + where),
                    List.of("  expected: " + divergence.expected(), pending(divergence)),
                    List.of("if the new behavior is intended, record the schedule again or remove it: " + file()));
        }
        Replay.Result lenient = replay(Replay.lenient(schedule()));
        String how = " (" + where + "; " + Quantity.of(lenient.skipped(), "event was", "events were") + " skipped)";
        return described(judge.asRegression(divergence, lenient), lenient, how, observer);
    }

    private Replay.Result replay(Replay replay) {
        return judge.saved().followed(() -> replay.run(target.target(), target.invariants()));
    }

    /** @param how the words that say how the schedule was replayed, if not strictly */
    private CaseResult described(CaseResult ofReplay, Replay.Result replay, String how, RunObserver observer) {
        Optional<String> doubt =
                ofReplay.status().failsBuild() ? Optional.empty() : lostProbe().or(this::foreignCommand);
        CaseResult judged = doubt.map(judge::stale).orElse(ofReplay);
        String origin = "  when " + file() + " is replayed" + how;
        CaseResult result = switch (judged.status()) {
            case FAILED -> {
                observer.regressionFailed(judged.message());
                yield explained(replay, origin);
            }
            case UNSUPPORTED -> CaseResult.unsupported(
                    judged.unsupportedAction().orElseThrow(), judge.saved().name(), command());
            case INCONCLUSIVE -> inconclusive(judged, origin);
            default -> judged;
        };
        return result.with(replay.otherServers());
    }

    /** Describes a script's probe that the list lacks. A replay leaves it out, although its reply may show the bug. */
    private Optional<String> lostProbe() {
        RequestList list = target.target().workload().requestList();
        return schedule().events().stream().filter(ScriptLine.class::isInstance).map(ScriptLine.class::cast)
                .filter(line -> line.word() == ScriptLine.Keyword.PROBE)
                .filter(line -> list.find(Escapes.unescape(line.part("command"))).isEmpty()).findFirst()
                .map(line -> "'" + line.line() + "' can no longer happen");
    }

    /**
     * Describes a command that a person has written or changed, and that the system may therefore have ignored. A
     * schedule that guards against no recorded violation may have commands of its own.
     */
    private Optional<String> foreignCommand() {
        if (judge.saved().origin() == ScheduleOrigin.FOUND) {
            return Optional.empty();
        }
        boolean recordsViolation = !schedule().header().violation().isEmpty();
        ForeignCommands foreign =
                HangGuard.open(() -> new ForeignCommands(schedule().events(), target.target().workload()));
        return (recordsViolation ? foreign.all() : foreign.malformed()).stream().findFirst()
                .map(event -> "the scenario never sends a command like '" + Excerpt.ofValue(judge.saved().text(event))
                        + "' (" + judge.saved().location(event) + "), so the system may have ignored it; correct the"
                        + " command, and give a comment a line of its own");
    }

    private CaseResult inconclusive(CaseResult judged, String origin) {
        if (judged.problem().filter(Problem.Stale.class::isInstance).isEmpty()) {
            return CaseResult.inconclusive(List.of(judged.message(), origin)).with(judged.lines())
                    .with(CaseResult.replaying(command()));
        }
        String remove = "rm " + Launch.quoted(file().toString());
        return CaseResult.inconclusive(List.of(judged.message(),
                "if its bug is fixed, retire it:", "  " + remove,
                "otherwise renew it, with your usual options (in a build, search with -Dheddle.keep=true):",
                "  " + remove + " && heddle fuzz " + Launch.quoted(schedule().header().target()) + " --keep",
                Waivers.advice(List.of(ObligationType.REPLAYED.nameFor(file().getFileName().toString())))));
    }

    private CaseResult explained(Replay.Result replay, String origin) {
        Violation violation = ((Outcome.Violated) replay.outcome()).violation();
        Header header = schedule().header();
        List<String> what = new ArrayList<>(List.of(violation.headline(), origin));
        violation.defect().ifPresent(defect -> defect.lines().forEach(line -> what.add("  " + line)));
        if (!header.bugs().isEmpty() || !header.targetOptions().isEmpty()) {
            what.add("  with the seeded bugs and target options that the schedule has recorded");
        }
        Schedule executed = Objects.requireNonNull(replay.executed());
        Recordings recordings = new Recordings(target);
        Explanation explanation =
                recordings.explain(executed, violation, Map.of(), context.control(), () -> {});
        RunFiles files = RunFiles.in(Objects.requireNonNull(page.getParent()), header, context.listener()::note);
        String tab = file().getFileName().toString().replaceFirst("\\.schedule$", "");
        Path report = new Explainer(context, recordings, files).savePage(page.getFileName().toString(),
                List.of(new Explainer.Shown(tab, executed, file())), explanation, null);
        return CaseResult.failed(Status.FAILED, what, explanation.body(), CaseResult.replaying(command()))
                .causedBy(Problem.Violated.of(violation)).noting(replay.caveats().ofFailure())
                .shownIn(Optional.ofNullable(report));
    }

    private Schedule schedule() {
        return judge.saved().schedule();
    }

    private Path file() {
        return judge.saved().path();
    }

    private String command() {
        return context.verifier().command(file());
    }

    private static String pending(Divergence divergence) {
        List<String> shown = divergence.pending().stream().limit(MAX_PENDING).toList();
        return "  pending: " + (shown.isEmpty() ? "nothing" : String.join(", ", shown));
    }
}

package dev.heddle.runner.run;

import dev.heddle.harness.inject.command.ForeignCommands;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.schedule.ScriptLine;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.Excerpt;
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
import dev.heddle.runner.schedule.ScheduleRewrite;
import dev.heddle.runner.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A test case that replays a regression schedule, and adds an explanation and the next steps to the judge's result.
 *
 * @param page the file for the report page of a violation
 */
record RegressionCase(ReplayJudge judge, ResolvedTarget target, RunContext context, Path page) {
    private static final int MAX_PENDING = 5;

    /**
     * Replays the schedule, and searches near it if that shows no violation.
     *
     * @param rewrites true to update the file for today's code
     * @throws UsageException if the scenario or the schedule is invalid
     */
    CaseResult run(boolean rewrites, RunObserver observer) {
        Replay.Mode mode = rewrites ? Replay.Mode.REWRITING : Replay.Mode.GUARDING;
        Replay.Result replay = judge.saved().followed(() -> new Replay(schedule(), mode, 1, false, judge.accepted())
                .run(target.target(), target.invariants()));
        CaseResult judged = judge.asRegression(replay);
        if (judged.status() == Status.DIVERGED && replay.outcome() instanceof Outcome.Diverged(Divergence at)) {
            return CaseResult.failed(judged.status(), List.of("no longer replays: it diverges at event " + at.event()),
                    List.of("  expected: " + at.expected(), pending(at)),
                    List.of("if the new behavior is intended, record the schedule again or remove it: " + file()));
        }
        CaseResult result = described(judged, replay, observer);
        // A stale or inconclusive schedule keeps the lines that its remedy names.
        boolean isDecided = result.status() == Status.PASSED || result.status() == Status.FAILED;
        replay.nearby().rewritten().filter(_ -> isDecided)
                .ifPresent(rewritten -> context.listener().note(new ScheduleRewrite(judge.saved(), rewritten).apply()));
        return result;
    }

    private CaseResult described(CaseResult ofReplay, Replay.Result replay, RunObserver observer) {
        Optional<String> doubt =
                ofReplay.status().failsBuild() ? Optional.empty()
                        : lostProbe(replay).or(this::foreignCommand).or(judge.saved()::possibleComment);
        CaseResult judged = doubt.map(judge::stale).orElse(ofReplay);
        String origin = "  when " + file() + " is replayed"
                + (replay.nearby().isOtherExecution() ? ", in an execution near it" : "");
        CaseResult result = switch (judged.status()) {
            case FAILED -> {
                observer.regressionFailed(judged.message());
                yield explained(replay, origin);
            }
            case UNSUPPORTED -> CaseResult.unsupported(
                    judged.unsupportedAction().orElseThrow(), judge.saved().name(), command(replay));
            case INCONCLUSIVE -> inconclusive(judged, origin, replay);
            default -> judged;
        };
        return result.with(replay.otherServers());
    }

    /** Describes a script's probe that the list lacks. A replay leaves it out, although its reply may show the bug. */
    private Optional<String> lostProbe(Replay.Result replay) {
        RequestList list = target.target().workload().requestList();
        Schedule played = replay.nearby().isOtherExecution() ? Objects.requireNonNull(replay.executed()) : schedule();
        return played.events().stream().filter(ScriptLine.class::isInstance).map(ScriptLine.class::cast)
                .filter(line -> line.word() == ScriptLine.Keyword.PROBE)
                .filter(line -> list.find(Escapes.unescape(line.part("command"))).isEmpty()).findFirst()
                .map(line -> "'" + line.line() + "' can no longer happen");
    }

    /**
     * Describes a command that the system may have ignored, wholly or in part. A schedule that guards against no
     * recorded violation may have commands of its own.
     */
    private Optional<String> foreignCommand() {
        boolean isEdited = judge.saved().origin() != ScheduleOrigin.FOUND;
        boolean recordsViolation = !schedule().header().violation().isEmpty();
        if (!isEdited && !recordsViolation) {
            return Optional.empty();
        }
        ForeignCommands foreign =
                HangGuard.open(() -> new ForeignCommands(schedule().events(), target.target().workload()));
        if (!recordsViolation) {
            return mistyped(foreign.malformed());
        }
        Optional<String> mistyped = isEdited ? mistyped(foreign.all()) : Optional.empty();
        return mistyped.or(() -> foreign.lostFields().entrySet().stream().findFirst()
                .map(lost -> "the scenario's commands have no field '" + Excerpt.ofValue(lost.getValue()) + "' ("
                        + judge.saved().location(lost.getKey()) + ")"));
    }

    private Optional<String> mistyped(SortedSet<Integer> events) {
        return events.stream().findFirst()
                .map(event -> "the scenario never sends a command like '" + Excerpt.ofValue(judge.saved().text(event))
                        + "' (" + judge.saved().location(event) + "), so the system may have ignored it; correct the"
                        + " command, and give a comment a line of its own");
    }

    private CaseResult inconclusive(CaseResult judged, String origin, Replay.Result replay) {
        if (judged.problem().filter(Problem.Stale.class::isInstance).isEmpty()) {
            return CaseResult.inconclusive(List.of(judged.message(), origin)).with(judged.lines())
                    .with(CaseResult.replaying(command(replay)));
        }
        return CaseResult.inconclusive(List.of(judged.message(),
                "correct that line for today's code, or remove it if the bug does not need it",
                "or renew the schedule on code that has the bug (in a build, search with -Dheddle.keep=true):",
                "  heddle fuzz " + Launch.quoted(schedule().header().target()) + " --keep",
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
        String tab = ScheduleFile.stem(file().getFileName().toString());
        Path report = new Explainer(context, recordings, files).savePage(page.getFileName().toString(),
                List.of(new Explainer.Shown(tab, executed, file())), explanation, null);
        return CaseResult.failed(Status.FAILED, what, explanation.body(), CaseResult.replaying(command(replay)))
                .causedBy(Problem.Violated.of(violation)).noting(replay.caveats().ofFailure())
                .shownIn(Optional.ofNullable(report));
    }

    private Schedule schedule() {
        return judge.saved().schedule();
    }

    private Path file() {
        return judge.saved().path();
    }

    /** Returns the command that repeats a replay. An execution near the schedule gets its own file for that. */
    private String command(Replay.Result replay) {
        if (!replay.nearby().isOtherExecution()) {
            return context.verifier().command(file());
        }
        Schedule executed = Objects.requireNonNull(replay.executed());
        String violation =
                replay.outcome() instanceof Outcome.Violated violated ? violated.violation().signature() : "";
        Schedule nearby = new Schedule(executed.header().withViolation(violation), executed.events());
        Path copy = page.resolveSibling(nearbyName(file()));
        try {
            Files.createDirectories(Objects.requireNonNull(copy.toAbsolutePath().getParent()));
            WholeFile.write(copy,
                    ScheduleFormat.write(nearby, judge.saved().origin(), List.of("near " + file().getFileName())));
        } catch (IOException e) {
            context.listener().note("cannot write " + copy + ": " + FileErrors.words(e));
            return context.verifier().command(file());
        }
        return context.verifier().command(copy);
    }

    /** Returns the name of the file for an execution near a schedule. */
    static String nearbyName(Path schedule) {
        return ScheduleFile.stem(schedule.getFileName().toString()) + "-nearby.schedule";
    }

    private static String pending(Divergence divergence) {
        List<String> shown = divergence.pending().stream().limit(MAX_PENDING).toList();
        return "  pending: " + (shown.isEmpty() ? "nothing" : String.join(", ", shown));
    }
}

package dev.heddle.runner.run;

import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.ReplaySummary;
import dev.heddle.runner.save.AcceptingLine;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.SettingValues;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.runner.verify.SecondHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The rules that give the replay of a scenario's schedule its status.
 *
 * <p>A replay answers one of two questions. The commands that show a schedule, and a search that verifies its failure,
 * ask whether the recorded violation occurs: {@link #asReproduction}. A regression schedule asks whether any violation
 * occurs: {@link #asRegression}. Both answers start from the same judgment of the execution.
 *
 * @param accepted the signatures of the questions and known defects that the user has accepted
 * @param comparesHashes true if the execution must match the {@link SecondHashes} beside the schedule
 */
public record ReplayJudge(ScheduleFile saved, Waivers waivers, Set<String> accepted, boolean comparesHashes) {
    /** Returns a judge that accepts what the user and the scenario allow, and that compares no hashes. */
    public static ReplayJudge of(ScheduleFile saved, ResolvedTarget target, SettingValues settings) {
        return new ReplayJudge(
                saved, settings.waivers(target.target().declarations()), settings.accepted().signatures(target), false);
    }

    /** Returns a judge that compares the hashes if the schedule has any. It then needs a recorded replay. */
    public ReplayJudge comparingHashes() {
        return new ReplayJudge(saved, waivers, accepted, Files.exists(SecondHashes.beside(saved.path())));
    }

    /** Judges whether a replay shows the recorded violation. If none is recorded, any violation counts. */
    public CaseResult asReproduction(Replay.Result replay) {
        CaseResult result = judge(replay);
        if (result.status() == Status.FAILED) {
            result = withViolation(result, ((Outcome.Violated) replay.outcome()).violation());
        } else if (result.status() != Status.UNSUPPORTED && result.status() != Status.DIVERGED) {
            result = withoutViolation(result);
        }
        if (replay.nearby().isOtherExecution() && result.status() == Status.FAILED) {
            result = result.with(List.of("  the schedule as written no longer shows this; an execution near it does",
                    "  'replay --rewrite' updates the file, and 'replay --exact' runs only what is written"));
        }
        return result.summarizedBy(ReplaySummary.of(saved, replay));
    }

    private CaseResult withViolation(CaseResult result, Violation violation) {
        String what = violation.invariant() + ": " + violation.detail();
        if (recorded().isEmpty()) {
            return result.as(Status.FAILED, "violated " + what);
        }
        if (violation.mayBeRecordedAs(recorded())) {
            return result.as(Status.FAILED, "violated as recorded, " + what);
        }
        return result.as(Status.NOT_REPRODUCED,
                "a violation other than the recorded one (" + recorded() + ") occurred, " + what);
    }

    private CaseResult withoutViolation(CaseResult result) {
        String objection = result.status().failsBuild() ? "; but " + result.message() : "";
        if (recorded().isEmpty()) {
            return result.as(result.status(), "no violation, and none was expected" + objection + remedyFor(result));
        }
        return result.as(Status.NOT_REPRODUCED,
                "the recorded violation (" + recorded() + ") did not occur" + objection);
    }

    private String remedyFor(CaseResult result) {
        boolean isStale = result.problem().filter(Problem.Stale.class::isInstance).isPresent();
        String name = ObligationType.REPLAYED.nameFor(saved.path().getFileName().toString());
        return isStale ? "; correct the request in the schedule or, " + Waivers.advice(List.of(name)) : "";
    }

    /** Judges whether a regression schedule violates nothing, neither as it is written nor nearby. */
    CaseResult asRegression(Replay.Result replay) {
        if (replay.outcome() instanceof Outcome.Diverged(Divergence lost) && makesStale(lost)) {
            return stale(whyLost(lost));
        }
        CaseResult result = judgeUnlessAtDefect(replay);
        if (result.status() != Status.PASSED) {
            return result;
        }
        if (!replay.otherServers().isEmpty()) {
            return CaseResult.skipped("shows no violation, but may not have replayed exactly", List.of());
        }
        int executions = replay.nearby().executions();
        return executions == 0 || recorded().isEmpty()
                ? result
                : result.with(List.of("no violation in " + Quantity.of(executions, "execution") + " near it"));
    }

    /** A schedule that records no violation describes a behavior, so it must replay, unless only a call is gone. */
    private boolean makesStale(Divergence lost) {
        return !recorded().isEmpty() || At.pointOf(event(lost.event())).isPresent();
    }

    private String whyLost(Divergence lost) {
        Event event = event(lost.event());
        String reason = lost.blockedReason() == null ? "" : ": " + lost.blockedReason();
        return At.pointOf(event).map(point -> "the call '" + point.call().words() + "' never comes")
                .orElse("'" + Excerpt.ofValue(At.plain(event).line()) + "' can no longer happen" + reason)
                + " (" + saved.location(lost.event()) + ")";
    }

    /** An accepted defect fails only the schedule that has recorded it, and leaves the rest of any other unchecked. */
    private CaseResult judgeUnlessAtDefect(Replay.Result replay) {
        if (replay.outcome() instanceof Outcome.Violated violated && !violated.violation().sameSignature(recorded())) {
            Optional<String> defect = violated.defect().map(KnownDefect::signature).filter(accepted::contains);
            if (defect.isPresent()) {
                return stale("it now ends at the " + defect.get());
            }
            if (violated.violation().isRecordedAs(recorded()) && accepted.contains(violated.violation().signature())) {
                return byEvidence(replay);
            }
        }
        return judge(replay);
    }

    /** Judges an execution, whichever violation its schedule has recorded. */
    private CaseResult judge(Replay.Result replay) {
        Outcome outcome = replay.outcome();
        if (outcome instanceof Outcome.Faulty faulty) {
            throw faulty.error();
        }
        if (outcome instanceof Outcome.Unsupported unsupported) {
            // The execution has ended early, so a difference from its hashes would only hide the cause.
            Problem.Unsupported action = Problem.Unsupported.of(unsupported.uncontrolled());
            return CaseResult.of(Status.UNSUPPORTED, action.what(), List.of()).causedBy(action);
        }
        CaseResult result = outcome instanceof Outcome.Violated violated ? failure(violated) : byEvidence(replay);
        return whyDiverged(replay).map(reason -> result.as(Status.DIVERGED, reason)).orElse(result);
    }

    private static CaseResult failure(Outcome.Violated violated) {
        Problem.Violated violation = Problem.Violated.of(violated.violation());
        return CaseResult.of(Status.FAILED, violation.headline(), List.of()).causedBy(violation);
    }

    private CaseResult byEvidence(Replay.Result replay) {
        Predicate<Finding> isAccepted = finding -> accepted.contains(finding.signature());
        SortedMap<String, String> questions = new TreeMap<>();
        replay.questions().stream().map(question -> question.asAccepted(isAccepted)).filter(isAccepted.negate())
                .forEach(open -> questions.putIfAbsent(open.signature(), Secrets.mask(open.violation().detail())));
        if (!questions.isEmpty()) {
            List<String> lines = new ArrayList<>();
            questions.values().stream().skip(1).forEach(detail -> lines.add("and so is another: " + detail));
            lines.add(AcceptingLine.advice("a question"));
            String scenario = saved.schedule().header().target();
            questions.keySet().forEach(signature -> lines.add("  " + new AcceptingLine(scenario, signature)));
            return CaseResult.of(Status.INCONCLUSIVE, "a question is open: " + questions.get(questions.firstKey()),
                    lines);
        }
        Verdict verdict = Verdict.ofReplay(replay.caveats().remarks(), waivers);
        if (!verdict.passed()) {
            return CaseResult.of(verdict.status(), verdict.reason(), List.of());
        }
        return Remark.Topic.OBSOLETE_COMMAND.textsIn(replay.caveats().remarks()).stream().findFirst()
                .map(command -> stale("the scenario does not send '" + command + "'"))
                .orElse(CaseResult.passed(Remark.Topic.EXCUSED.textsIn(replay.caveats().remarks())));
    }

    CaseResult stale(String cause) {
        Problem.Stale stale = new Problem.Stale("the schedule is stale, because " + cause);
        if (waivers.cover(ObligationType.REPLAYED, saved.path().getFileName().toString())) {
            return CaseResult.skipped(stale.headline(), List.of());
        }
        return CaseResult.of(Status.INCONCLUSIVE, stale.headline(), List.of()).causedBy(stale);
    }

    private Optional<String> whyDiverged(Replay.Result replay) {
        Optional<String> difference = differenceFromHashes(replay);
        if (difference.isPresent()) {
            return difference;
        }
        if (replay.outcome() instanceof Outcome.Diverged diverged) {
            int event = diverged.divergence().event();
            return Optional.of("diverged at event " + event + " (" + saved.location(event) + ")");
        }
        if (replay.differing() > 0) {
            return Optional.of("run " + replay.differing() + " differs from run 1");
        }
        return Optional.empty();
    }

    /** Returns a sentence if this judge compares hashes, and the replay differs from them. */
    Optional<String> differenceFromHashes(Replay.Result replay) {
        if (!comparesHashes || replay.record() == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(SecondHashes.difference(saved.path(), saved.schedule(), replay.record()));
        } catch (IOException e) {
            throw new UsageException("cannot read " + SecondHashes.beside(saved.path()) + ": " + FileErrors.words(e),
                    e);
        }
    }

    /** Returns the signature of the recorded violation, or an empty string. */
    private String recorded() {
        return saved.schedule().header().violation();
    }

    private Event event(int number) {
        return saved.schedule().events().get(number - 1);
    }
}

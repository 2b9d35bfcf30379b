package dev.heddle.runner.run;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.minimizer.engine.TraceFormatter;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.request.RunTask;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.verdict.Status;
import java.util.function.Consumer;

/** A test case that replays a schedule to show its recorded violation, and explains that violation. */
record ReproductionCase(RunTask.Reproduction task, ReplayJudge judge, ResolvedTarget target, RunListener listener) {
    /** @throws UsageException if the scenario or the schedule is invalid */
    CaseResult run(RunObserver observer) {
        Schedule schedule = judge.saved().schedule();
        Replay replay =
                new Replay(schedule, mode(), task.times(), task.traced() || judge.comparesHashes(), judge.accepted());
        Consumer<String> traces = task.traced() ? observer::traced : trace -> {};
        Replay.Result result = judge.saved().followed(() -> replay.run(target.target(), target.invariants(), traces));
        CaseResult judged = judge.asReproduction(result);
        observer.replayed(judged);

        Explanation explanation = task.explained() ? explain(result) : Explanation.NONE;
        if (task.traced() && result.record() != null) {
            traces.accept(TraceFormatter.text(schedule.header(), explanation.lines(), result.record()));
        }
        if (judged.status() == Status.DIVERGED && judge.differenceFromHashes(result).isPresent()) {
            // An execution that differs from the recorded one does not explain the recorded violation.
            return judged;
        }
        return judged.summarizedBy(judged.replay().orElseThrow().explainedBy(explanation.lines()));
    }

    private Replay.Mode mode() {
        // Hashes are there to show any difference. A search would undo a change to a list of steps.
        boolean listsOwnSteps =
                !judge.saved().schedule().header().timing().simulated()
                        && judge.saved().origin() != ScheduleOrigin.FOUND;
        return switch (task.strictness()) {
            case EXACT -> Replay.Mode.EXACT;
            case NEARBY -> listsOwnSteps || judge.comparesHashes() ? Replay.Mode.FOLLOWING : Replay.Mode.REPRODUCING;
            case LENIENT -> Replay.Mode.LENIENT;
        };
    }

    private Explanation explain(Replay.Result result) {
        long startNanos = WallClock.nanos();
        Explanation explanation = result.explanation(target);
        listener.explained(explanation, target::sourcePath, WallClock.nanos() - startNanos);
        return explanation;
    }
}

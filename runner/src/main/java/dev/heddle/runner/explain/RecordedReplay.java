package dev.heddle.runner.explain;

import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;

/** A strict replay, recorded and explained for the report page. */
public record RecordedReplay(RecordedExecution execution, Replay.Result result) {
    /**
     * Replays a schedule.
     *
     * @param name the name of the execution on the page
     * @param explanation the explanation of the schedule, or null to compute it
     * @throws UncontrolledException if a handler hangs
     */
    public static RecordedReplay of(String name, Schedule schedule, ResolvedTarget resolved, Explanation explanation) {
        int nodes = schedule.header().nodes();
        Target target = resolved.ofSize(nodes);
        Replay.Result result = Replay.recording(schedule).run(target, resolved.invariants());
        if (result.record() == null) {
            throw new UncontrolledException(((Outcome.Unsupported) result.outcome()).uncontrolled());
        }
        SpaceTime diagram = new SpaceTime(schedule, result.record(), result.outcome());
        Explanation told = explanation == null ? result.explanation(resolved) : explanation;
        return new RecordedReplay(RecordedExecution.of(name, diagram, told, resolved::sourceOf), result);
    }
}

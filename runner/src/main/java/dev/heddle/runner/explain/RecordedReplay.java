package dev.heddle.runner.explain;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.runner.Replay;
import dev.heddle.runner.ResolvedTarget;
import java.util.function.Consumer;

/** A strict replay, recorded and explained for the report page. */
public record RecordedReplay(RecordedExecution execution, Replay.Result result) {
    /**
     * Replays a schedule.
     *
     * @param name the name of the execution on the page
     * @param replayed receives the result before it is explained
     * @throws UncontrolledException if a handler hangs
     */
    public static RecordedReplay of(
            String name, Schedule schedule, ResolvedTarget resolved, Consumer<Replay.Result> replayed) {
        Replay.Result result = resolved.record(schedule);
        replayed.accept(result);
        SpaceTime diagram = new SpaceTime(schedule, result.record(), result.outcome());
        Explanation told = result.explanation(resolved);
        return new RecordedReplay(RecordedExecution.of(name, diagram, told, resolved::sourceOf), result);
    }
}

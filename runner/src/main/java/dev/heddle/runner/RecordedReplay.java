package dev.heddle.runner;

import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.world.UncontrolledException;
import dev.heddle.minimizer.explanation.Explanation;
import dev.heddle.minimizer.explanation.FirstDifference;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.page.RecordedExecution;
import java.util.List;

/** A strict replay, recorded and explained for the report page. */
public record RecordedReplay(RecordedExecution execution, Replay.Result result) {
    /**
     * Replays a schedule.
     *
     * @param name the name of the execution on the page
     * @throws UncontrolledException if a handler hangs
     */
    public static RecordedReplay of(String name, Schedule schedule, ResolvedTarget resolved) {
        int nodes = schedule.header().nodes();
        Target target = resolved.anotherOfAnySize().apply(nodes);
        Replay.Result result = Replay.recording(schedule).run(target, resolved.invariants());
        if (result.record() == null) {
            throw new UncontrolledException(((Outcome.Rejected) result.outcome()).uncontrolled());
        }
        SpaceTime diagram = new SpaceTime(schedule, result.record(), result.outcome());
        if (!(result.outcome() instanceof Outcome.Violated end)) {
            return new RecordedReplay(new RecordedExecution(name, diagram, null, List.of()), result);
        }
        Explanation account = new Explanation(result.record(), end);
        Target right = resolved.withoutBugs(nodes).orElse(null);
        Replay.Result without = right == null
                ? null
                : new Replay(schedule, true, 1, true).run(right, resolved.invariants());
        if (without == null || without.record() == null) {
            return new RecordedReplay(new RecordedExecution(name, diagram, null, account.lines()), result);
        }
        String bugs = String.join(", ", schedule.header().bugs());
        FirstDifference difference = account.firstDifference(without.record(), bugs).orElse(null);
        return new RecordedReplay(
                new RecordedExecution(name, diagram, difference, account.linesAgainst(without.record(), bugs)), result);
    }
}

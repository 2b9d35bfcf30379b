package dev.heddle.runner;

import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.explanation.Odds;
import dev.heddle.minimizer.explanation.Story;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.page.RecordedExecution;
import java.util.List;
import java.util.stream.Stream;

/** A strict replay, recorded and explained for the report page. */
public record RecordedReplay(RecordedExecution execution, Replay.Result result) {
    /**
     * Replays a schedule.
     *
     * @param name the name of the execution on the page
     * @param story the story of the schedule, or null to work it out
     * @throws UncontrolledException if a handler hangs
     */
    public static RecordedReplay of(String name, Schedule schedule, ResolvedTarget resolved, Story story) {
        int nodes = schedule.header().nodes();
        Target target = resolved.ofSize(nodes);
        Replay.Result result = Replay.recording(schedule).run(target, resolved.invariants());
        if (result.record() == null) {
            throw new UncontrolledException(((Outcome.Rejected) result.outcome()).uncontrolled());
        }
        SpaceTime diagram = new SpaceTime(schedule, result.record(), result.outcome());
        Story told = story == null ? result.story(resolved) : story;
        return new RecordedReplay(RecordedExecution.of(name, diagram, told, resolved::sourceOf), result);
    }

    /**
     * Adds the {@link Odds} after the first step and after each step of the explanation.
     *
     * @throws UsageException if the execution has no violation or no simulated time
     */
    public RecordedReplay withOdds(ResolvedTarget resolved, int reruns) {
        Schedule schedule = execution.diagram().schedule();
        if (!(result.outcome() instanceof Outcome.Violated end) || !schedule.header().timing().simulated()) {
            throw new UsageException("--reruns needs a schedule in simulated time that shows a violation");
        }
        List<Integer> steps = Stream.concat(Stream.of(1), execution.story().told().stream().map(Story.Line::step))
                .filter(step -> step < result.record().steps().size()).distinct().toList();
        Target target = resolved.ofSize(schedule.header().nodes());
        try (Replayer replayer = new Replayer(target, target.invariants(resolved.invariants()), schedule.header())) {
            return new RecordedReplay(new RecordedExecution(execution.name(), execution.diagram(),
                    execution.story(), execution.sources(),
                    Odds.of(replayer, schedule, end.violation(), steps, reruns)), result);
        }
    }
}

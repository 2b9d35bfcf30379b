package dev.heddle.runner;

import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.explanation.Explanation;
import dev.heddle.minimizer.explanation.FirstDifference;
import dev.heddle.minimizer.explanation.Odds;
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
     * @throws UncontrolledException if a handler hangs
     */
    public static RecordedReplay of(String name, Schedule schedule, ResolvedTarget resolved) {
        int nodes = schedule.header().nodes();
        Target target = resolved.ofSize(nodes);
        Replay.Result result = Replay.recording(schedule).run(target, resolved.invariants());
        if (result.record() == null) {
            throw new UncontrolledException(((Outcome.Rejected) result.outcome()).uncontrolled());
        }
        SpaceTime diagram = new SpaceTime(schedule, result.record(), result.outcome());
        if (!(result.outcome() instanceof Outcome.Violated end)) {
            return new RecordedReplay(new RecordedExecution(name, diagram, null, List.of()), result);
        }
        Explanation account =
                new Explanation(result.record(), end).shortened(schedule, () -> target, resolved.invariants());
        Target right = account.isShortened() ? null : resolved.withoutBugs(nodes).orElse(null);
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
        List<Integer> steps = Stream.concat(Stream.of(1), execution.account().stream()
                .filter(line -> line.matches("\\d+\\. .*"))
                .map(line -> Integer.valueOf(line.substring(0, line.indexOf('.')))))
                .filter(step -> step < result.record().steps().size()).distinct().toList();
        Target target = resolved.ofSize(schedule.header().nodes());
        try (Replayer replayer = new Replayer(target, target.invariants(resolved.invariants()), schedule.header())) {
            return new RecordedReplay(new RecordedExecution(execution.name(), execution.diagram(),
                    execution.difference(), execution.account(),
                    Odds.of(replayer, schedule, end.violation(), steps, reruns)), result);
        }
    }
}

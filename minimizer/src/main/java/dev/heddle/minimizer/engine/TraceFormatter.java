package dev.heddle.minimizer.engine;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.ExecutionRecorder;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TraceWriter;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.explanation.Explanation;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Formats an execution as a trace file: an explanation, then every step.
 *
 * @param targets creates the target with a number of nodes
 * @param right creates the target without its bugs, if it has any and works without them
 * @param invariants the ids of the invariants to check
 */
public record TraceFormatter(
        IntFunction<Target> targets,
        IntFunction<Optional<Target>> right,
        Collection<String> invariants,
        RunOptions options) {

    /**
     * Returns the text of a trace file.
     *
     * @param schedule a schedule that can be replayed strictly
     * @param violation the violation that it ends in
     */
    public String of(Schedule schedule, Violation violation) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        Outcome outcome;
        try (Replayer replayer = replayer(targets.apply(schedule.header().nodes()))) {
            outcome = replayer.strict(schedule, recorder).outcome();
        }
        return of(schedule, recorder.record(),
                outcome instanceof Outcome.Violated violated ? violated : new Outcome.Violated(violation));
    }

    /** Returns the text of a trace file for an execution that is recorded already. */
    public String of(Schedule schedule, ExecutionRecord execution, Outcome.Violated end) {
        Header header = schedule.header();
        Explanation explanation =
                new Explanation(execution, end).shortened(schedule, () -> targets.apply(header.nodes()), invariants);
        List<String> words = (explanation.isShortened() ? Optional.<Target>empty() : right.apply(header.nodes()))
                .map(without -> explanation.linesAgainst(lenient(without, schedule), String.join(", ", header.bugs())))
                .orElseGet(explanation::lines);
        return text(header, words, execution);
    }

    /** Returns the text of a trace file without an explanation. */
    public static String steps(Header header, ExecutionRecord execution) {
        return text(header, List.of(), execution);
    }

    /** Returns the text of a trace file for an execution that an error of the scenario has ended. */
    public static String untilError(Header header, ExecutionRecord execution, HookError error) {
        return text(header, ("The execution ends with an error: " + error.getMessage()).lines().toList(), execution);
    }

    private static String text(Header header, List<String> words, ExecutionRecord execution) {
        StringBuilder text = new StringBuilder(ScheduleFormat.write(new Schedule(header, List.of()), words));
        TraceWriter writer = new TraceWriter(line -> text.append(line).append('\n'));
        execution.steps().forEach(writer::write);
        return text.toString();
    }

    private ExecutionRecord lenient(Target target, Schedule schedule) {
        ExecutionRecorder recorder = new ExecutionRecorder();
        try (Replayer replayer = replayer(target)) {
            replayer.lenient(schedule, recorder);
        }
        return recorder.record();
    }

    private Replayer replayer(Target target) {
        return new Replayer(target, target.invariants(invariants), options);
    }
}

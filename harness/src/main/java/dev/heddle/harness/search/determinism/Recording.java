package dev.heddle.harness.search.determinism;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A recorder that writes a target's executions as lines of text, for the determinism check to compare. */
public final class Recording {
    private final Target target;
    private final List<Invariant> invariants;
    private final RunOptions options;
    private final Consumer<String> lines;
    private final AtomicLong steps = new AtomicLong();
    private @Nullable Outcome failure;

    /** @param lines receives each line, without a line break */
    public Recording(Target target, List<Invariant> invariants, RunOptions options, Consumer<String> lines) {
        this.target = target;
        this.invariants = invariants;
        this.options = options;
        this.lines = lines;
    }

    /** Returns the number of recorded steps. Any thread may call this. */
    public long steps() {
        return steps.get();
    }

    /** Returns the first unsupported or diverged outcome, or null if the recording is complete. */
    public @Nullable Outcome failure() {
        return failure;
    }

    /** Records the first executions of a search with this seed; violations do not end it. */
    public void search(FuzzSettings settings, long seed, long executions) {
        try (Coordinator coordinator = new Coordinator(target, invariants, options)) {
            for (long i = 0; i < executions; i++) {
                NumberedExecution execution = new NumberedExecution(seed, i);
                StepListener listener = begin(i);
                end(execution.run(coordinator, settings, listener));
            }
        }
    }

    /** Records a strict replay, repeated the given number of times. */
    public void replay(Schedule schedule, long times) {
        try (Replayer replayer = new Replayer(target, invariants, options)) {
            for (long i = 0; i < times; i++) {
                end(replayer.strict(schedule, begin(i)).outcome());
            }
        }
    }

    private StepListener begin(long number) {
        lines.accept("execution " + number);
        TraceWriter trace = new TraceWriter(lines);
        return (action, world) -> {
            steps.incrementAndGet();
            trace.stepped(action, world);
        };
    }

    private void end(Outcome outcome) {
        if (outcome instanceof Outcome.Violated v) {
            lines.accept("ended violated " + v.violation().signature());
        } else if (outcome instanceof Outcome.Passed) {
            lines.accept("ended passed");
        } else {
            if (failure == null) {
                failure = outcome;
            }
            lines.accept("ended " + (outcome instanceof Outcome.Diverged d
                    ? "diverged at event " + d.divergence().event()
                    : "unsupported: " + ((Outcome.Unsupported) outcome).uncontrolled().what()));
        }
    }
}

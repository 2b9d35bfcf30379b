package dev.heddle.runner.suite;

import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Experiment;
import dev.heddle.minimizer.Matching;
import dev.heddle.minimizer.Minimizer;
import dev.heddle.minimizer.Step;
import dev.heddle.minimizer.pass.Passes;
import dev.heddle.report.explanation.Replays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The replays of one test, for use by the minimizer and the narrator. */
final class TestReplays implements Experiment, Replays {
    /** The limits for minimizing one schedule. Time limits would make the result depend on the machine. */
    private static final int MAX_REPLAYS = 400;
    private static final long MAX_STEPS = 3_000_000;

    private final TestExecutor executor;
    private final String test;
    private boolean passed;

    TestReplays(TestExecutor executor, String test) {
        this.executor = executor;
        this.test = test;
    }

    /** Returns true if the test passed under any schedule tried during minimization. */
    boolean hasPassed() {
        return passed;
    }

    /** Returns an interleaving with fewer deviations in which the test fails in the same way. */
    Interleaving shortest(Trial failing) {
        Set<StepId> steps = new LinkedHashSet<>();
        Trial fixed = executor.replay(failing.interleaving().with(List.of()), test, (action, world) -> {
            if (action instanceof Pending pending && pending.id() != null) {
                steps.add(pending.id());
            }
        });
        passed = fixed.passed(test);
        return fixed.failedAs(failing, test) ? fixed.interleaving() : Interleaving.of(Minimizer.shrink(this,
                Passes.ofTest(List.copyOf(steps)), execution(failing),
                Math.min(MAX_REPLAYS, MAX_STEPS / Math.max(1, failing.steps()))).schedule());
    }

    private Execution execution(Trial trial) {
        passed |= trial.passed(test);
        Schedule schedule = trial.interleaving().schedule(test);
        return !trial.failed(test) ? null : new Execution(List.of(TestProgram.NODE), schedule,
                trial.failures().get(test).violation(), Collections.nCopies(schedule.events().size(), Step.UNRELATED));
    }

    @Override
    public Execution run(Candidate candidate) {
        return execution(executor.replay(Interleaving.of(candidate.schedule()), test));
    }

    @Override
    public List<Matching> equivalentMatchings() {
        return Matching.SELECTIVE;
    }

    @Override
    public Outcome run(Schedule schedule, StepListener listener) {
        Trial trial = executor.replay(Interleaving.of(schedule), test, listener);
        if (trial.failed(test)) {
            return new Outcome.Violated(trial.failures().get(test).violation());
        }
        return trial.passed(test) ? new Outcome.Passed() : new Outcome.Unsupported(trial.rejection(test));
    }

    /** Leaves the executor open, because it belongs to the worker. */
    @Override
    public void close() {}
}

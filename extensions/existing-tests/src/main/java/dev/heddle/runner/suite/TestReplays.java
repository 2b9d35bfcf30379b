package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Postpone;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.StepId;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.minimizer.Candidate;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Experiment;
import dev.heddle.minimizer.LocalSearch;
import dev.heddle.minimizer.Minimized;
import dev.heddle.minimizer.Tuning;
import dev.heddle.report.explanation.Replays;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The replays of one test, for use by the minimizer and the narrator. */
final class TestReplays implements Experiment, Replays {
    private final TestExecutor executor;
    private final String test;
    private final Map<Schedule, Long> passed = new HashMap<>();
    private boolean hasPassed;
    private long seed;
    private long passingSteps;
    private long totalSteps;

    TestReplays(TestExecutor executor, String test) {
        this.executor = executor;
        this.test = test;
    }

    /** Returns true if the test passed under any schedule tried during minimization. */
    boolean hasPassed() {
        return hasPassed;
    }

    /** Returns the minimizer's {@linkplain Minimized#passed passing candidates}, and those that were added. */
    Map<Schedule, Long> passed() {
        return passed;
    }

    /** Adds a passing execution of the search, which the narrator uses if no more similar one passes. */
    void addPassing(SuiteExecution executed) {
        passed.putIfAbsent(executed.interleaving().schedule(test), executed.steps());
    }

    /** Returns replays that try no other schedules, for a test whose search has already found that they fail. */
    Replays withoutVariants() {
        return new Replays() {
            @Override
            public Outcome run(Schedule schedule, StepListener listener) {
                return TestReplays.this.run(schedule, listener);
            }

            @Override
            public boolean passes(Schedule schedule, StepListener listener) {
                return false;
            }
        };
    }

    /** Returns replays for a livelock, in which a test counts as failed unless it passes within some steps. */
    Replays within(long steps, Violation livelock) {
        return (schedule, listener) -> executor.replayPrefix(Interleaving.of(schedule), test, listener, steps)
                .passed(test) ? new Outcome.Passed() : new Outcome.Violated(livelock);
    }

    /** Returns an interleaving with fewer deviations in which the test fails in the same way. */
    Interleaving shortest(SuiteExecution failing) {
        seed = failing.interleaving().seed();
        SuiteExecution fixed = executor.replay(failing.interleaving().with(List.of()), test);
        hasPassed = fixed.passed(test);
        if (fixed.failedAs(failing, test)) {
            return fixed.interleaving();
        }
        Execution start = Objects.requireNonNull(count(failing));
        Minimized result =
                LocalSearch.minimize(this, start, () -> totalSteps > Tuning.TEST_STEPS || executor.isStopped());
        passed.putAll(result.passed());
        Interleaving minimal = Interleaving.of(result.execution().schedule());
        return executor.isStopped() ? minimal : withOneWait(minimal, failing);
    }

    /**
     * Tries to replace a preemption with a simple delay of one of the following steps. Often the preemption only delays
     * a message that the code was about to send.
     */
    private Interleaving withOneWait(Interleaving minimal, SuiteExecution failing) {
        List<Event> events = minimal.deviations();
        if (events.size() != 2 || !(events.get(0) instanceof Preempt && events.get(1) instanceof Postpone wait)) {
            return minimal;
        }
        List<StepId> steps = new ArrayList<>();
        executor.replay(minimal, test, (action, world) -> {
            if (!(action instanceof Pending step) || steps.size() > Tuning.BREADTH) {
                return;
            }
            // The list begins with the postponed step.
            if (!steps.isEmpty() || wait.step().equals(step.id())) {
                steps.add(step.id());
            }
        });
        for (StepId later : steps.stream().skip(1).toList()) {
            Interleaving single = minimal.with(List.of(new Postpone(later, wait.micros())));
            if (executor.replay(single, test).failedAs(failing, test)) {
                return single;
            }
        }
        return minimal;
    }

    /** Counts an execution of the minimizer. Returns its execution, or null if the test did not fail. */
    private @Nullable Execution count(SuiteExecution executed) {
        totalSteps += executed.steps();
        hasPassed |= executed.passed(test);
        passingSteps = executed.passed(test) ? executed.steps() : 0;
        if (!executed.failed(test)) {
            return null;
        }
        return Execution.of(executed.progress().jvms(), executed.interleaving().schedule(test),
                executed.failure(test).violation(), executed.steps());
    }

    @Override
    public @Nullable Execution run(Candidate candidate) {
        // In a test, another seed would change the input instead of the latencies.
        return count(executor.replay(Interleaving.of(candidate.schedule()).withSeed(seed), test));
    }

    @Override
    public long passingSteps() {
        return passingSteps;
    }

    @Override
    public Outcome run(Schedule schedule, StepListener listener) {
        SuiteExecution executed = executor.replay(Interleaving.of(schedule), test, listener);
        if (executed.failed(test)) {
            return new Outcome.Violated(executed.failure(test).violation());
        }
        if (executed.passed(test)) {
            return new Outcome.Passed();
        }
        UncontrolledBehavior uncontrolled = executed.uncontrolled(test);
        if (uncontrolled == null) {
            String what = "the test has neither passed nor failed";
            uncontrolled = new UncontrolledBehavior(what, "run this test on its own", new Throwable(what));
        }
        return new Outcome.Unsupported(uncontrolled);
    }

    /** Leaves the executor open, because it belongs to the worker. */
    @Override
    public void close() {}
}

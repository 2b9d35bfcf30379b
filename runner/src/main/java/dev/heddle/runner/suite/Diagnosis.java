package dev.heddle.runner.suite;

import dev.heddle.harness.delivery.Deviations;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.run.NumberedExecution;
import dev.heddle.harness.suite.TestProgram;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import java.util.ArrayList;
import java.util.List;

/**
 * The cause of a test's failure.
 *
 * @param failing the shortest failing order, or null if the failure does not occur while it is recorded
 * @param passing its passing neighbor, or null
 * @param passesSomehow true if the test is known to pass in some order
 * @param lines the explanation; empty if the test never passes
 */
record Diagnosis(
        TestExecutor.Recorded failing, TestExecutor.Recorded passing, boolean passesSomehow, List<String> lines) {
    /** Minimizes and explains the failure of a test. */
    static Diagnosis of(TestExecutor executor, String test, TestTally tally, SuiteOptions options) {
        Examples examples = examples(executor, test, tally, options);
        TestSelection selection = examples.failing.order().selection();
        if (examples.passing != null && !tally.kept && !test.equals(TestProgress.FIXTURE)) {
            int orders = Math.max(ClassSearch.FEWEST_ORDERS, options.plan().isTimed()
                    ? Math.max(OrderPlan.EXECUTIONS, tally.executions)
                    : options.plan().executions());
            Examples byItself = search(executor, test, selection.with(List.of(test)), options.plan().seed(),
                    orders, new Examples(null, null), examples.failing);
            if (byItself.isComplete() && tally.executions == 1 && !byItself.failing.order().deviations().isEmpty()) {
                // Only the fixed order was asked for, so the failure of another order would explain the wrong thing.
                return unexplained(executor, test, examples);
            }
            examples = byItself.isComplete() ? byItself : examples;
        }
        return examples.passing == null && !tally.kept
                ? unexplained(executor, test, examples)
                : explained(executor, test, examples);
    }

    /** Returns the value of {@link #passesSomehow} without explaining the failure. */
    static boolean passesInSomeOrder(TestExecutor executor, String test, TestTally tally, SuiteOptions options) {
        return examples(executor, test, tally, options).passing != null;
    }

    /** Returns the trials of a tally. Looks for a passing one if the search has tried only a few orders. */
    private static Examples examples(TestExecutor executor, String test, TestTally tally, SuiteOptions options) {
        Examples known = new Examples(tally.failing, tally.passing);
        if (!tally.isOpen()) {
            return known;
        }
        TestSelection selection = known.failing.order().selection();
        // The other tests of a large class would take most of the time.
        TestSelection alone = selection.with(List.of(test));
        boolean failsAlone =
                executor.replay(Order.fixed(alone, options.plan().beginsAt()), test).failedAs(known.failing, test);
        return search(executor, test, failsAlone ? alone : selection, options.plan().seed(),
                ClassSearch.FEWEST_ORDERS, known, known.failing);
    }

    private static Diagnosis unexplained(TestExecutor executor, String test, Examples examples) {
        TestExecutor.Recorded failing = executor.record(examples.failing.order(), test);
        return new Diagnosis(failing.trial().failed(test) ? failing : null, null, examples.passing != null, List.of());
    }

    /** A failing and a passing trial, each of which may be null. */
    private record Examples(Trial failing, Trial passing) {
        boolean isComplete() {
            return failing != null && passing != null;
        }
    }

    /** Runs orders until the test has both passed, and failed as in the original trial. */
    private static Examples search(TestExecutor executor, String test, TestSelection selection, long seed, int orders,
            Examples known, Trial original) {
        Order fixed = Order.fixed(selection, original.order().beginsAt());
        Examples found = known;
        for (int i = 0; i < orders && !found.isComplete(); i++) {
            Trial trial = executor.search(fixed, test, new NumberedExecution(seed, i), original.shared());
            found = new Examples(found.failing == null && trial.failedAs(original, test) ? trial : found.failing,
                    found.passing == null && trial.passed(test) ? trial : found.passing);
        }
        return found;
    }

    private static Diagnosis explained(TestExecutor executor, String test, Examples examples) {
        Neighbors neighbors = Neighbors.of(executor, test, examples.failing, examples.passing);
        TestExecutor.Recorded failing = executor.record(neighbors.failing(), test);
        if (!failing.trial().failedAs(examples.failing, test)) {
            return unexplained(executor, test, examples);
        }
        TestExecutor.Recorded passing = null;
        Swap swap = null;
        if (neighbors.passing() != null) {
            Neighbors closest = neighbors.closest(executor, test);
            passing = executor.record(closest.passing(), test);
            // A preemption explains itself, except if the test only lets an actor handle what it has sent.
            swap = neighbors.decisive() instanceof Preempt preempt
                    && !(preempt.place().equals(Deviations.AFTER_SEND)
                            && TestProgram.isTestThread(preempt.owner()))
                                    ? null
                                    : Swap.between(executor.record(closest.failing(), test).steps(), passing.steps());
        }
        List<String> lines = new ArrayList<>(Story.of(failing, test, swap, neighbors.decisive()));
        if (swap == null && neighbors.decisive() instanceof Preempt preempt) {
            lines.add("It passes if " + TestStep.name(preempt.owner()) + " is "
                    + (neighbors.failing().deviations().contains(preempt) ? "not " : "") + "preempted "
                    + Story.where(preempt.place())
                    + (preempt.occurrence() > 1 ? ", at its operation #" + preempt.occurrence() + " there." : "."));
        } else if (passing == null && examples.passing != null && neighbors.failing().deviations().isEmpty()) {
            lines.add("The order of the steps does not matter: the result depends on random numbers, or on the order"
                    + " of a hash table.");
        }
        failing.trial().failedBefore(test).ifPresent(
                first -> lines.add("The earlier test " + first + " failed too, and may have caused this failure."));
        return new Diagnosis(failing, passing, passing != null || examples.passing != null, lines);
    }
}

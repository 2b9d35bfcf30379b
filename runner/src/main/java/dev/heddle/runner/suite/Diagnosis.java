package dev.heddle.runner.suite;

import dev.heddle.harness.run.NumberedExecution;
import dev.heddle.harness.suite.TestProgress;
import dev.heddle.harness.suite.TestSelection;
import dev.heddle.minimizer.explanation.Narrator;
import dev.heddle.minimizer.explanation.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cause of a test's failure.
 *
 * @param failing the shortest failing order, or null if the failure does not occur while it is recorded
 * @param passesSomehow true if the test is known to pass in some order
 * @param story has no lines if the test never passes
 * @param remarks further sentences
 */
record Diagnosis(TestExecutor.Recorded failing, Story story, boolean passesSomehow, List<String> remarks) {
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
        return new Diagnosis(
                failing.trial().failed(test) ? failing : null, Story.NONE, examples.passing != null, List.of());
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
        TestReplays replays = new TestReplays(executor, test);
        Order shortest = replays.shortest(examples.failing);
        TestExecutor.Recorded failing = executor.record(shortest, test);
        if (!failing.trial().failedAs(examples.failing, test)) {
            return unexplained(executor, test, examples);
        }
        boolean bySeed = examples.passing != null && shortest.deviations().isEmpty()
                && executor.replay(shortest.withSeed(examples.passing.order().seed()), test).passed(test);
        Story story = Narrator.tell(
                replays, null, shortest.schedule(test), failing.trial().failures().get(test).violation());
        List<String> remarks = new ArrayList<>();
        if (bySeed) {
            remarks.add("It passes in the same order with another seed: the result depends on random numbers, or on"
                    + " the order of a hash table.");
        }
        failing.trial().failedBefore(test).ifPresent(
                first -> remarks.add("The earlier test " + first + " failed too, and may have caused this failure."));
        return new Diagnosis(failing, story, replays.hasPassed() || examples.passing != null, remarks);
    }

    /** Returns the story without its headline, and the remarks. */
    List<String> lines() {
        return Stream.concat(story.body().stream(), remarks.stream()).toList();
    }
}

package dev.heddle.runner.suite;

import dev.heddle.harness.delivery.Deviations;
import dev.heddle.harness.event.StepId;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two steps whose order decides if a test passes.
 *
 * @param early the step that comes first if the test passes, as it happens in the passing order
 * @param late the step that comes first if the test fails
 */
record Swap(TestStep early, StepId late) {
    /** The number of steps after the first difference that are compared. */
    private static final int WINDOW = 50;

    /**
     * Returns the first two steps that have changed places and concern each other, or else the first two that have
     * changed places at all. Returns null if the orders are equal.
     */
    static Swap between(List<TestStep> failing, List<TestStep> passing) {
        int same = 0;
        while (same < Math.min(failing.size(), passing.size())
                && failing.get(same).id().equals(passing.get(same).id())) {
            same++;
        }
        List<TestStep> bad = failing.subList(same, Math.min(failing.size(), same + WINDOW));
        List<TestStep> good = passing.subList(same, Math.min(passing.size(), same + WINDOW));
        List<StepId> badIds = bad.stream().map(TestStep::id).toList();
        List<StepId> goodIds = good.stream().map(TestStep::id).toList();
        for (TestStep late : bad) {
            for (TestStep early : good.subList(0, position(goodIds, late))) {
                if (position(badIds, early) > position(badIds, late) && conflict(early, late)) {
                    return new Swap(early, late.id());
                }
            }
        }
        return bad.isEmpty() || good.isEmpty() ? null : new Swap(good.get(0), bad.get(0).id());
    }

    /** Returns the position of a step, or the end of the list if the step is missing. */
    private static int position(List<StepId> steps, TestStep step) {
        int index = steps.indexOf(step.id());
        return index < 0 ? steps.size() : index;
    }

    /** Returns true if the order of two steps can matter. A thread may look at anything that others have done. */
    private static boolean conflict(TestStep one, TestStep other) {
        return Stream.of(one, other).anyMatch(step -> step.isOfTest() || step.id().label().equals(Deviations.RESUME)
                || step.role() == TestStep.Role.THREAD_START || step.isWorkOfThread())
                || !Collections.disjoint(one.touched(), other.touched());
    }
}

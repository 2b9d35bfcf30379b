package dev.heddle.runner.suite;

import dev.heddle.harness.event.Postpone;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.StepId;
import dev.heddle.harness.schedule.Event;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * A failing and a passing order of one test that differ as little as possible.
 *
 * @param failing the shortest failing order
 * @param passing null if no passing order with the same random numbers is known
 * @param decisive the deviation that only one of the two has, or null without a passing order
 */
record Neighbors(Order failing, Order passing, Event decisive) {
    /** The limits of minimizing one order. Time limits would make the result depend on the machine. */
    private static final int MAX_REPLAYS = 400;
    private static final long MAX_STEPS = 3_000_000;
    private static final int MAX_LONG_WAITS = 10;

    private static final int LONG_WAIT_MICROS = 5_000;

    /**
     * Minimizes a failing order, and finds its neighbor.
     *
     * @param passing any passing order, or null
     */
    static Neighbors of(TestExecutor executor, String test, Trial failing, Trial passing) {
        Predicate<Trial> fails = trial -> trial.failedAs(failing, test);
        Predicate<Trial> passes = trial -> trial.passed(test);
        Function<Order, Trial> replay = order -> executor.replay(order, test);
        Order shortest = minimized(failing.order(), fails, replay);
        if (shortest.deviations().size() > 1) {
            shortest = withOneLongWait(shortest, stepsOfPreempted(executor, test, shortest), fails, replay);
        }
        Event decisive = decisive(shortest, passes, replay);
        if (decisive != null || passing == null) {
            return new Neighbors(shortest, decisive == null ? null : without(shortest, decisive), decisive);
        }
        // The test fails in the fixed order, so a deviation may be what makes it pass.
        Order rescued = minimized(passing.order(), passes, replay);
        decisive = decisive(rescued, fails, replay);
        return decisive == null
                ? new Neighbors(shortest, null, null)
                : new Neighbors(without(rescued, decisive), rescued, decisive);
    }

    /** Removes ever smaller chunks of deviations, as in delta debugging (Zeller and Hildebrandt, 2002). */
    private static Order minimized(Order order, Predicate<Trial> wanted, Function<Order, Trial> replay) {
        List<Event> kept = order.deviations();
        int replays = 0;
        long steps = 0;
        int chunk = kept.size();
        while (chunk > 0) {
            int before = kept.size();
            for (int end = before; end > 0 && replays < MAX_REPLAYS && steps < MAX_STEPS; end -= chunk) {
                List<Event> fewer = new ArrayList<>(kept);
                fewer.subList(Math.max(0, end - chunk), end).clear();
                Trial trial = replay.apply(order.with(fewer));
                replays++;
                steps += trial.steps();
                kept = wanted.test(trial) ? fewer : kept;
            }
            chunk = Math.min(kept.size(), chunk > 1 ? (chunk + 1) / 2 : kept.size() < before ? 1 : 0);
        }
        List<StepId> postponed =
                kept.stream().filter(Postpone.class::isInstance).map(event -> ((Postpone) event).step()).toList();
        return kept.size() < 2 ? order.with(kept) : withOneLongWait(order.with(kept), postponed, wanted, replay);
    }

    /**
     * Returns the steps that the preempted actors of an order take in the fixed order, the last first. A preemption
     * often matters only because it delays such a step.
     */
    private static List<StepId> stepsOfPreempted(TestExecutor executor, String test, Order order) {
        List<String> owners = order.deviations().stream().filter(Preempt.class::isInstance)
                .map(event -> ((Preempt) event).owner()).toList();
        if (owners.isEmpty()) {
            return List.of();
        }
        List<StepId> steps = new ArrayList<>(executor.record(order.with(List.of()), test).steps().stream()
                .flatMap(step -> step.ids().stream()).filter(step -> owners.contains(step.owner())).toList());
        Collections.reverse(steps);
        return steps;
    }

    /** Tries to replace several deviations by a long wait of one of the given steps. */
    private static Order withOneLongWait(
            Order order, List<StepId> steps, Predicate<Trial> wanted, Function<Order, Trial> replay) {
        return steps.stream().limit(MAX_LONG_WAITS)
                .map(step -> order.with(List.of(new Postpone(step, LONG_WAIT_MICROS))))
                .filter(single -> wanted.test(replay.apply(single))).findFirst().orElse(order);
    }

    /** Returns one of the last deviations without which the order has the opposite result, or null. */
    private static Event decisive(Order order, Predicate<Trial> opposite, Function<Order, Trial> replay) {
        List<Event> candidates = new ArrayList<>(order.deviations());
        Collections.reverse(candidates);
        return candidates.stream().limit(Story.MAX_DEVIATIONS)
                .filter(event -> opposite.test(replay.apply(without(order, event)))).findFirst().orElse(null);
    }

    private static Order without(Order order, Event deviation) {
        return order.with(order.deviations().stream().filter(other -> !other.equals(deviation)).toList());
    }

    /**
     * Returns the two orders between which the result changes as a postponement grows. They differ by one microsecond,
     * so only steps that are next to each other change places.
     */
    Neighbors closest(TestExecutor executor, String test) {
        if (!(decisive instanceof Postpone postponed)) {
            return this;
        }
        boolean lateFails = failing.deviations().contains(decisive);
        Order late = lateFails ? failing : passing;
        IntFunction<Order> by = micros -> late.with(late.deviations().stream()
                .map(event -> event.equals(decisive) ? new Postpone(postponed.step(), micros) : event).toList());
        int low = 0;
        int high = postponed.micros();
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (executor.replay(by.apply(middle), test).passed(test) == lateFails) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return new Neighbors(by.apply(lateFails ? high : low), by.apply(lateFails ? low : high), decisive);
    }
}

package dev.heddle.report.explanation;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.At;
import dev.heddle.harness.external.End;
import dev.heddle.harness.external.Settle;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.world.World;
import dev.heddle.minimizer.Budget;
import dev.heddle.minimizer.Tuning;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/**
 * A runner for variants of a failing schedule. Its budget counts steps, so that an explanation does not depend on the
 * machine.
 */
final class Reruns {
    private static final long MAX_STEPS = 100_000;
    /** The number of variants that are tried even if one of them has more steps than the budget. */
    private static final int MIN_VARIANTS = 4;

    /** The extra simulated time that a variant runs for, in case the violation is merely delayed. */
    private static final long OVERTIME_NANOS = 30_000_000_000L;

    private final Replays replays;
    private final Header header;
    private final Violation violation;
    private final Budget budget = new Budget();

    Reruns(Replays replays, Header header, Violation violation) {
        this.replays = replays;
        this.header = header;
        this.violation = violation;
    }

    /** Returns true if a variant has no violation at all. Returns false once the budget is used up. */
    boolean pass(List<Event> events) {
        return pass(events, "", 0);
    }

    /**
     * @param setting the path of a setting to extend, or an empty string
     * @param nanos the time by which this may delay the violation
     */
    boolean pass(List<Event> events, String setting, long nanos) {
        budget.chargeReplay(Tuning.START_STEPS);
        try {
            return !isExhausted() && replays.passes(withOvertime(events, 2 * nanos), new StepListener() {
                @Override
                public void begins(World world) {
                    world.log().notes().begin(!setting.isEmpty(), setting);
                }

                @Override
                public void stepped(Action action, World world) {
                    world.log().notes().take();
                    budget.chargeSteps(1);
                }
            });
        } catch (HookError failed) {
            return false;
        }
    }

    void renewBudget() {
        budget.renew();
    }

    boolean isExhausted() {
        return budget.steps() >= MAX_STEPS && budget.replays() > MIN_VARIANTS;
    }

    private Schedule withOvertime(List<Event> events, long nanos) {
        return new Schedule(header, events.stream().map(event -> {
            if (event instanceof At at && at.event() instanceof Settle settle
                    && event == events.get(events.size() - 1)) {
                return at.with(new Settle(settle.millis() + (int) TimeUnit.NANOSECONDS.toMillis(nanos)));
            }
            return At.plain(event) instanceof End ? new At(event.atNanos() + OVERTIME_NANOS + nanos, new End()) : event;
        }).toList());
    }

    Sentences describe(List<Event> events) {
        AnnotatedExecution execution = new AnnotatedExecution(replays.monitor(violation.invariant()));
        if (replays.run(new Schedule(header, events), execution) instanceof Outcome.Unsupported) {
            throw new CancellationException("a variant of the schedule cannot be controlled");
        }
        budget.chargeSteps(execution.size());
        return new Sentences(execution, violation);
    }
}

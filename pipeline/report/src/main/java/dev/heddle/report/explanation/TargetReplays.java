package dev.heddle.report.explanation;

import dev.heddle.harness.inject.phase.End;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.SelfCheck;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.world.error.HookError;
import java.util.List;

/**
 * A runner that replays schedules on a target. A variant must not pass only because it ends early, or skips a command
 * or a fault.
 */
public record TargetReplays(Checker checker, Heartbeat heartbeat) implements Replays {
    /** The maximum number of pending messages delivered after an untimed schedule ends. */
    private static final int MAX_ARRIVALS = 200;
    /** The extra simulated time that a variant runs for, in case the violation is merely delayed. */
    private static final long OVERTIME_NANOS = 30_000_000_000L;

    public Coordinator coordinator() {
        return checker.coordinator();
    }

    @Override
    public Outcome run(Schedule schedule, StepListener listener) {
        return run(schedule, ScheduleReplay.lenient(schedule.events()), listener);
    }

    @Override
    public Outcome repeat(Schedule schedule, Violation violation, StepListener listener) {
        if (!schedule.isScript() || !SelfCheck.isId(violation.invariant())) {
            return run(schedule, listener);
        }
        heartbeat.of(coordinator());
        Outcome outcome = checker.play(schedule, listener);
        return outcome instanceof Outcome.Passed ? Outcome.Violated.ofLiveness(violation) : outcome;
    }

    private Outcome run(Schedule schedule, ScheduleReplay replay, StepListener listener) {
        heartbeat.of(coordinator());
        int[] arrivals = {0};
        return checker.replay(schedule, world -> {
            Action next = replay.choose(world);
            if (next != null || world.simulated()) {
                return next;
            }
            arrivals[0]++;
            return arrivals[0] > MAX_ARRIVALS ? null : world.model().oldest();
        }, listener);
    }

    @Override
    public boolean passes(Schedule schedule, StepListener listener) {
        ScheduleReplay replay = ScheduleReplay.lenient(schedule.events().stream().map(
                event -> At.plain(event) instanceof End ? new At(event.atNanos() + OVERTIME_NANOS, new End()) : event)
                .toList());
        try {
            return run(schedule, replay, listener) instanceof Outcome.Passed && replay.passed(coordinator());
        } catch (HookError failed) {
            return false;
        }
    }

    @Override
    public Monitor monitor(String invariant) {
        return coordinator().target().invariants(List.of(invariant)).get(0).newMonitor();
    }

    @Override
    public boolean hasDeadline(String invariant) {
        return coordinator().target().invariants(List.of(invariant)).get(0).within() != null;
    }
}

package dev.heddle.report.explanation;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.At;
import dev.heddle.harness.fuzz.Heartbeat;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.strategy.ScheduleReplay;
import dev.heddle.minimizer.EventShape;
import java.util.List;

/**
 * A runner that replays schedules on a target. A variant must not pass only because it ends early, or skips a command
 * or a fault.
 */
record TargetReplays(Coordinator coordinator, Heartbeat heartbeat) implements Replays {
    /** The maximum number of pending messages delivered after an untimed schedule ends. */
    private static final int MAX_ARRIVALS = 200;

    @Override
    public Outcome run(Schedule schedule, StepListener listener) {
        return run(schedule, ScheduleReplay.lenient(schedule.events()), listener);
    }

    private Outcome run(Schedule schedule, ScheduleReplay replay, StepListener listener) {
        heartbeat.of(coordinator);
        int[] arrivals = {0};
        return coordinator.run(schedule.header().seed(), world -> {
            Action next = replay.choose(world);
            return next != null || world.simulated() || ++arrivals[0] > MAX_ARRIVALS ? next : world.model().oldest();
        }, listener);
    }

    @Override
    public boolean passes(Schedule schedule, StepListener listener) {
        ScheduleReplay replay = ScheduleReplay.lenient(schedule.events());
        return run(schedule, replay, listener) instanceof Outcome.Passed && coordinator.undecided().isEmpty()
                && coordinator.world().readiness().reached() && coordinator.end() != ExecutionEnd.DELIVERY_LIMIT
                && replay.skipped().stream().map(number -> At.plain(schedule.events().get(number - 1)))
                        .allMatch(event -> !EventShape.external(event) || event.isRepair());
    }

    @Override
    public Monitor monitor(String invariant) {
        return coordinator.target().invariants(List.of(invariant)).get(0).newMonitor();
    }
}

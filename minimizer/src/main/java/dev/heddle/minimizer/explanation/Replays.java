package dev.heddle.minimizer.explanation;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.fuzz.Heartbeat;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.harness.strategy.ScheduleReplay;
import java.util.List;

/** The means by which a narrator runs a schedule and its variants. */
public interface Replays {
    /** Replays a schedule, and skips the events that are not possible. */
    Outcome run(Schedule schedule, StepListener listener);

    /** Returns a new monitor of an invariant, which shows the values that it reads. */
    default Monitor monitor(String invariant) {
        return (cluster, acted) -> null;
    }

    /**
     * Returns the replays of a target. After a schedule without times, the messages on their way still arrive, so that
     * a variant does not pass only because it ends early.
     */
    static Replays of(Replayer replayer, Heartbeat heartbeat) {
        return new Replays() {
            private static final int MAX_ARRIVALS = 200;

            @Override
            public Outcome run(Schedule schedule, StepListener listener) {
                ScheduleReplay replay = ScheduleReplay.lenient(schedule.events());
                heartbeat.of(replayer.coordinator());
                int[] arrivals = {0};
                return replayer.coordinator().run(schedule.header().seed(), world -> {
                    Action next = replay.choose(world);
                    return next != null || world.simulated() || ++arrivals[0] > MAX_ARRIVALS
                            ? next
                            : world.model().oldest();
                }, listener);
            }

            @Override
            public Monitor monitor(String invariant) {
                return replayer.coordinator().target().invariants(List.of(invariant)).get(0).newMonitor();
            }
        };
    }
}

package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.Port;

/**
 * The task that resumes {@linkplain Preempt preempted} code. The task only names the step; the step's code is
 * passed to {@link Port#ready}.
 */
public final class Resumption extends NamedTask {
    final String location;
    final long lengthNanos;

    /**
     * @param location the source location at which the code was preempted
     * @param lengthNanos the length of the preemption, or 0 for the usual length
     */
    public Resumption(Endpoint owner, String location, long lengthNanos) {
        super(owner, TaskKind.RESUME_AT.label(location), false);
        this.location = location;
        this.lengthNanos = lengthNanos;
    }
}

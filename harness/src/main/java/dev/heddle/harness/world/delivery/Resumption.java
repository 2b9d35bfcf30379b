package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.Port;

/**
 * The task that resumes {@linkplain Preempt preempted} code. The task only names the step; the step's code is
 * passed to {@link Port#ready}.
 */
public final class Resumption extends NamedTask {
    /** @param location the source location at which the code was preempted */
    public Resumption(Endpoint owner, String location) {
        super(owner, TaskKind.RESUME_AT.label(location), false);
    }
}

package dev.heddle.harness.delivery;

import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.event.TaskKind;
import dev.heddle.harness.world.Port;

/**
 * The task that continues {@linkplain Preempt preempted} code. The task only names the step; the code of the step is
 * passed to {@link Port#ready}.
 */
public final class Resumption extends Task {

    private final String place;

    /** @param place the place at which the code was preempted */
    public Resumption(Endpoint owner, String place) {
        super(owner);
        this.place = place;
    }

    @Override
    protected void perform() {
        throw new IllegalStateException("the task '" + text() + "' has no code of its own");
    }

    @Override
    protected String describe() {
        return TaskKind.RESUME_AT.label(place);
    }
}

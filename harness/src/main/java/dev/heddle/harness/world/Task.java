package dev.heddle.harness.world;

import dev.heddle.harness.schedule.Event;

/** A task that an actor submitted to its dispatcher, such as the body of a future. */
public abstract non-sealed class Task extends Pending {
    protected Task(Endpoint owner) {
        super(owner);
    }

    /** Returns the actor that submitted the task. */
    public final Endpoint owner() {
        return receiver();
    }

    /** Returns true if the task delivers the answer of an external service, which may fail. */
    public boolean isServiceExchange() {
        return false;
    }

    @Override
    public final void applyTo(World world) {
        world.run(this);
    }

    @Override
    public final Event toEvent() {
        return new Run(owner().name(), text(), occurrence());
    }
}

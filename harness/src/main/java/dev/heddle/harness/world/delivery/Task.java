package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.schedule.event.TaskKind;

/**
 * Work within a node that is not a message: the body of a future, the start of an actor, or the resumption of a thread.
 */
public abstract non-sealed class Task extends Pending {
    /** The label of a task that was submitted to a pool. */
    public static final String FUTURE = TaskKind.FUTURE.label();

    protected Task(Endpoint owner) {
        super(owner);
    }

    /** Returns the actor that submitted the task. */
    public final Endpoint owner() {
        return receiver();
    }

    /** Returns the code that runs the task. */
    public final Runnable turn() {
        return this::perform;
    }

    /** Returns true if the task runs within the step that makes it ready, unless that step ends by waiting. */
    protected boolean runsAtOnce() {
        return false;
    }

    /** Returns the first word of the task's text. */
    @Override
    public String label() {
        int space = text().indexOf(' ');
        return space < 0 ? text() : text().substring(0, space);
    }

    @Override
    public final Event toEvent() {
        return new Run(owner().name(), text(), occurrence());
    }
}

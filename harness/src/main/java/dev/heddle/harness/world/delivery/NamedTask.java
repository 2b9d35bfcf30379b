package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.Port;

/** A placeholder task that gives a step its name. The code to run is passed to {@link Port#ready}. */
public class NamedTask extends Task {
    private final String text;
    private final boolean internal;
    private final boolean atOnce;

    /** @param internal see {@link Pending#isInternal} */
    public NamedTask(Endpoint owner, String text, boolean internal) {
        this(owner, text, internal, false);
    }

    /** @param atOnce see {@link Task#runsAtOnce} */
    public NamedTask(Endpoint owner, String text, boolean internal, boolean atOnce) {
        super(owner);
        this.atOnce = atOnce;
        this.text = text;
        this.internal = internal;
    }

    @Override
    public final boolean isInternal() {
        return internal;
    }

    @Override
    protected final boolean runsAtOnce() {
        return atOnce;
    }

    @Override
    protected final void perform() {
        throw new IllegalStateException("the task '" + text + "' cannot be run directly");
    }

    @Override
    protected final String describe() {
        return text;
    }

    /**
     * The first step of an application thread. It needs its own class, because the start of an actor has the same
     * text.
     */
    public static final class ThreadStart extends NamedTask {
        public ThreadStart(Endpoint thread) {
            super(thread, TaskKind.START.label(), false);
        }
    }

    /** The step in which a thread continues after it has been woken. */
    public static final class ThreadWakeUp extends NamedTask {
        public ThreadWakeUp(Endpoint thread) {
            super(thread, Deviations.RESUME, false);
        }
    }
}

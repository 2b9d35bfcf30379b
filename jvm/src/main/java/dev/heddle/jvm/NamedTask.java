package dev.heddle.jvm;

import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Task;

/** A task that only names a step. The code of the step is given to {@link Port#ready}. */
public class NamedTask extends Task {
    private final String text;
    private final boolean internal;

    /** @param internal see {@link Pending#isInternal} */
    public NamedTask(Endpoint owner, String text, boolean internal) {
        super(owner);
        this.text = text;
        this.internal = internal;
    }

    @Override
    public final boolean isInternal() {
        return internal;
    }

    @Override
    protected final void perform() {
        throw new IllegalStateException("the task '" + text + "' has no code of its own");
    }

    @Override
    protected final String describe() {
        return text;
    }
}

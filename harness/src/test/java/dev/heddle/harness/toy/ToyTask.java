package dev.heddle.harness.toy;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Task;

/** A task with a name and a body. */
public final class ToyTask extends Task {
    private final String name;
    private final Runnable body;

    public ToyTask(Endpoint owner, String name, Runnable body) {
        super(owner);
        this.name = name;
        this.body = body;
    }

    @Override
    protected void perform() {
        body.run();
    }

    @Override
    protected String describe() {
        return name;
    }
}

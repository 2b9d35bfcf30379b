package dev.heddle.harness.world.delivery;

import java.util.Objects;

/** A timer that belongs to a node's environment rather than to the node's own code. */
public final class EnvironmentTimer extends Timer {
    private final String name;
    private final Runnable action;

    public EnvironmentTimer(Node node, String name, long deadlineNanos, Runnable action) {
        super(Objects.requireNonNull(node.endpoint()), deadlineNanos);
        this.name = name;
        this.action = action;
    }

    @Override
    protected void perform() {
        action.run();
    }

    @Override
    protected String describe() {
        return name;
    }
}

package dev.heddle.harness.world.error;

/** Thrown if the target did something that cannot be controlled, so that there is no result. */
public final class UncontrolledException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient UncontrolledBehavior behavior;

    public UncontrolledException(UncontrolledBehavior behavior) {
        super(behavior.what(), behavior.culprit());
        this.behavior = behavior;
    }

    public UncontrolledBehavior behavior() {
        return behavior;
    }
}

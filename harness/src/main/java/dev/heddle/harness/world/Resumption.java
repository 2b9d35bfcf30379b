package dev.heddle.harness.world;

/**
 * The task that continues {@linkplain Preempt preempted} code. The task only names the step; the code of the step is
 * passed to {@link Port#ready}.
 */
public final class Resumption extends Task {
    /** The beginning of the task's text, which is followed by the place. */
    static final String PREFIX = "resume at ";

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
        return PREFIX + place;
    }
}

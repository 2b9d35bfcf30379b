package dev.heddle.harness.world;

/** The timer that ends the sleep of a handler or task. */
final class WakeUp extends Timer {
    private static final String TEXT = "wake-up";

    /** The thread that sleeps. */
    final Thread thread = Thread.currentThread();
    final boolean waiting;
    private final ExecutionThreads threads;
    /** True if the node of the sleeper has crashed, so that the rest of the handler never happens. */
    boolean abandoned;

    /** @param waiting true if the sleeper waits for other sleepers, which then must not wait for it in turn */
    WakeUp(Endpoint owner, long deadlineNanos, ExecutionThreads threads, boolean waiting) {
        super(owner, deadlineNanos);
        this.waiting = waiting;
        this.threads = threads;
    }

    @Override
    protected void perform() {
        threads.wake(this);
    }

    @Override
    protected boolean outlivesCancelling() {
        return false;
    }

    @Override
    protected String describe() {
        return TEXT;
    }
}

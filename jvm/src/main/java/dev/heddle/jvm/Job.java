package dev.heddle.jvm;

import dev.heddle.harness.delivery.Pending;

/** Work that waits for a thread of a {@link Pool}: a task, or a mailbox. */
public abstract class Job {
    /** The pool in which the job waits, or null. */
    Pool pool;
    /** The result of {@link #next} that the engine can choose now, or null while no thread is free. */
    Pending offered;
    final Runnable turn = () -> pool.run(this);
    final Runnable work = this::run;

    /** Returns the message, timer or task that {@link #run} will handle. */
    protected abstract Pending next();

    /** Does the work, on a thread of the pool. */
    protected abstract void run();

    /** Returns true if the job has a thread, and waits only for the engine's choice. */
    public final boolean isReady() {
        return offered != null;
    }

    /** Tells the engine if {@link #next} has changed while the job waits. */
    protected final void update() {
        if (offered != null) {
            pool.update(this);
        }
    }

    /** Takes the job out of its pool, if it is in one. */
    protected final void withdraw() {
        if (pool != null) {
            pool.remove(this);
        }
    }
}

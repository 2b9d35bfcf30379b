package dev.heddle.jvm.thread;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Task;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/** A pool, as its {@link Workers} and the {@link DeadlockDetector} see it. */
public interface WorkerPool {
    /**
     * The configuration of a pool.
     *
     * @param name the thread name prefix
     */
    record Kind(String name, int size, Style style) {}

    /** The executors that a pool can stand for. */
    enum Style {
        FIXED,
        FORK_JOIN,
        /** The {@link ForkJoinPool#commonPool}. */
        COMMON,
        /** An executor that starts a virtual thread for each job. */
        VIRTUAL;

        /**
         * Returns true if the pool adds a thread for each thread that blocks through {@link ForkJoinPool#managedBlock}
         * or Scala's {@code blocking}.
         */
        public boolean compensates() {
            return this == FORK_JOIN || this == COMMON;
        }

        boolean hasDaemons() {
            return this == COMMON || this == VIRTUAL;
        }
    }

    /** The step that runs a task submitted to a pool. */
    final class Submitted extends NamedTask {
        public Submitted(Endpoint owner, boolean internal) {
            super(owner, Task.FUTURE, internal);
        }
    }

    Kind kind();

    /** Returns the common pool if this pool runs its plain tasks, otherwise null. */
    @Nullable
    ForkJoinPool commonPool();

    /** Frees a thread for the next job. */
    void release();

    /** Takes back a thread that was {@linkplain #release released} while its job waited. */
    void reclaim();

    /** Returns true if any job is waiting for a thread. */
    boolean hasWaitingJob();

    /** Returns true if a job that a message, timer or task has caused is waiting for a thread. */
    boolean hasWaitingJobCausedBy(Pending cause);
}

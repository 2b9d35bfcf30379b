package dev.heddle.jvm.pool;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Task;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.WorkerPool;
import dev.heddle.jvm.thread.Workers;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/**
 * A pool with a fixed number of threads. Jobs get a thread in arrival order, and the engine chooses among
 * those that have one.
 *
 * <p>This class imitates the JDK's pools instead of using them, because each job is then a step with the name of
 * its actor, which a schedule can choose, and which needs no thread switch.
 */
public final class Pool implements Executor, WorkerPool {
    private final SimulatedProcess process;
    private final Port port;
    private final Kind kind;
    private final Workers workers;
    private final Deque<Job> waiting = new ArrayDeque<>();
    /** The number of threads that are running a job, are suspended in one, or are reserved for one. */
    private int taken;
    private Runnable onRelease = () -> {};

    public Pool(SimulatedProcess process, Kind kind) {
        this.process = process;
        this.kind = kind;
        port = process.jvm().port();
        workers = new Workers(process, kind.name(), this);
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public @Nullable ForkJoinPool commonPool() {
        return kind.style() == Style.COMMON ? CommonPool.of(process) : null;
    }

    SimulatedProcess process() {
        return process;
    }

    /** Returns the jobs that are waiting for a thread. */
    Collection<Job> waiting() {
        return waiting;
    }

    @Override
    public boolean hasWaitingJob() {
        return !waiting.isEmpty();
    }

    @Override
    public boolean hasWaitingJobCausedBy(Pending cause) {
        return waiting.stream().anyMatch(job -> job.next().isCausedBy(cause));
    }

    /** Returns the number of jobs that have not ended. */
    int jobCount() {
        long replaced = process.runtime().suspended().stream()
                .filter(thread -> thread.pool() == this && thread.isReplaced()).count();
        return taken + waiting.size() + (int) replaced;
    }

    /** Sets the code that runs each time a thread becomes free. */
    void onRelease(Runnable listener) {
        onRelease = listener;
    }

    /** Returns true if a new job would get a thread immediately. */
    public boolean hasFreeThread() {
        return taken < kind.size();
    }

    /**
     * Adds a job, which gets a free thread or waits for one.
     *
     * @param first true to put the job ahead of all waiting jobs, so that it keeps its current thread
     */
    public void add(Job job, boolean first) {
        if (first && !hasFreeThread()) {
            job.pool = this;
            waiting.addFirst(job);
        } else {
            addLast(job);
        }
    }

    private void addLast(Job job) {
        job.pool = this;
        if (hasFreeThread()) {
            offer(job);
            return;
        }
        waiting.add(job);
        QueueReports.waitsIn(this);
        process.runtime().deadlocks().suspect(process, this);
        StepNotes notes = port.log().notes();
        if (notes.areWanted()) {
            notes.expect(this, job, Clause.of("never gets a thread for this work, as the pool %s (size %s) stays"
                    + " busy", kind.name(), kind.size()), notes.site());
        }
    }

    /** Runs code immediately on a {@linkplain #hasFreeThread free thread}. */
    public void runNow(Endpoint owner, Runnable code) {
        assert hasFreeThread() : "all threads of the pool are taken";
        taken++;
        try {
            workers.run(owner, code);
        } finally {
            release();
        }
    }

    /** Adds a task for the running actor, or for the node if no actor is running. */
    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(task, "task");
        SimulatedThread caller = SimulatedThread.current();
        // A task is not named after the thread that submits it, because that thread would seem to run the task.
        boolean isFromWorker = caller != null && caller.process() == process && !caller.isApplicationThread();
        if (caller != null) {
            process.threads().listener().ifPresent(listener -> listener.submits(caller, task));
        }
        execute(isFromWorker ? caller.owner() : process.endpoint(), task, false);
    }

    /**
     * Adds a task for an actor or a node.
     *
     * @param internal true for a library's own task; see {@link Pending#isInternal}
     */
    public void execute(Endpoint owner, Runnable task, boolean internal) {
        process.jvm().becomesConcurrent();
        Task pending = new Submitted(owner, internal);
        port.queue(pending);
        addLast(new Job() {
            @Override
            protected Pending next() {
                return pending;
            }

            @Override
            protected void run() {
                if (!internal) {
                    port.enters();
                }
                SimulatedThread worker = SimulatedThread.current();
                process.threads().listener().ifPresent(listener -> listener.takes(worker, task));
                worker.runTask(task);
            }
        });
    }

    private void offer(Job job) {
        assert hasFreeThread() : "all threads of the pool are taken";
        taken++;
        job.offered = job.next();
        port.ready(job.offered, job.turn);
    }

    void update(Job job) {
        Pending next = job.next();
        if (next != job.offered) {
            port.withdraw(job.offered);
            job.offered = next;
            port.ready(next, job.turn);
        }
    }

    void remove(Job job) {
        job.pool = null;
        if (job.offered == null) {
            waiting.remove(job);
            port.log().notes().complete(this, job);
        } else {
            port.withdraw(job.offered);
            job.offered = null;
            release();
        }
    }

    void run(Job job) {
        assert job.isReady() : "a job runs only once it has a thread";
        Endpoint owner = job.offered.receiver();
        job.offered = null;
        job.pool = null;
        try {
            workers.run(owner, job.work);
        } finally {
            release();
        }
    }

    @Override
    public void release() {
        assert taken > 0 : "no thread of the pool is taken";
        taken--;
        if (hasFreeThread() && !waiting.isEmpty() && process.isAlive()) {
            port.log().notes().complete(this, waiting.element());
            offer(waiting.remove());
        }
        onRelease.run();
    }

    @Override
    public void reclaim() {
        taken++;
    }

    /** Work waiting for a {@link Pool} thread: a task or a mailbox. */
    public abstract static class Job {
        /** The pool in which the job waits, or null. */
        Pool pool;
        /** The event from {@link #next} that is currently offered to the scheduler, or null while no thread is free. */
        Pending offered;
        final Runnable turn = () -> pool.run(this);
        final Runnable work = this::run;

        /** Returns the message, timer or task that {@link #run} will handle. */
        protected abstract Pending next();

        /** Does the work on a pool thread. */
        protected abstract void run();

        /** Returns true if the job has a thread, and is only waiting to be scheduled by the engine. */
        public final boolean isReady() {
            return offered != null;
        }

        /** Returns the pool in which the job waits for a thread, if it does. */
        protected final Optional<Pool> busyPool() {
            return isReady() ? Optional.empty() : Optional.ofNullable(pool);
        }

        /** Notifies the engine if {@link #next} has changed while the job waits. */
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
}

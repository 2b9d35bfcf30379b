package dev.heddle.jvm.concurrent;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.pool.CommonPool;
import dev.heddle.jvm.pool.QueueReports;
import dev.heddle.jvm.process.SimulatedMachine;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Intercept.Callers;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.nio.channels.AsynchronousFileChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The JDK's JVM-wide pools. In a simulation, each process has its own. */
public final class PoolCalls {
    /** The shortest timer of a library that explanations mention. */
    private static final long SHORTEST_NOTED_MILLIS = 50;
    /** The longest timer of a library that explanations mention. Longer ones are housekeeping. */
    private static final long LONGEST_NOTED_MILLIS = 60_000;

    private PoolCalls() {}

    @Intercept.Call("java.lang.Runtime.availableProcessors")
    public static int availableProcessors(Runtime runtime) {
        return Carrier.current() == null ? runtime.availableProcessors() : SimulatedMachine.PROCESSORS;
    }

    @Intercept.Read({"java.util.concurrent.ForkJoinPool.common", "java.util.concurrent.CompletableFuture.ASYNC_POOL"})
    public static Object commonPool(Object real) {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? real : CommonPool.of(SimulatedProcess.of(thread));
    }

    /** Returns the number of parts into which a parallel stream is split. */
    @Intercept.Read("java.util.stream.AbstractTask.LEAF_TARGET")
    public static int leafTarget(int real) {
        return SimulatedThread.current() == null ? real : 4 * CommonPool.PARALLELISM;
    }

    /**
     * Implements a future's timeout. The JDK's own implementation differs between versions, and so would the steps
     * of an execution.
     */
    @Intercept.Body("java.util.concurrent.CompletableFuture.orTimeout")
    public static Object orTimeout(CompletableFuture<?> future, long time, TimeUnit unit) {
        return unlessDone(future, () -> future.completeExceptionally(new TimeoutException()), unit.toNanos(time));
    }

    @Intercept.Body("java.util.concurrent.CompletableFuture.completeOnTimeout")
    public static Object completeOnTimeout(CompletableFuture<Object> future, Object value, long time, TimeUnit unit) {
        return unlessDone(future, () -> future.complete(value), unit.toNanos(time));
    }

    private static Object unlessDone(CompletableFuture<?> future, Runnable action, long nanos) {
        if (!future.isDone()) {
            Future<?> timeout = delayer().schedule(action, nanos, TimeUnit.NANOSECONDS);
            future.whenComplete((result, thrown) -> timeout.cancel(false));
        }
        return future;
    }

    @Intercept.Body("java.util.concurrent.CompletableFuture.delayedExecutor")
    public static Executor delayedExecutor(long time, TimeUnit unit) {
        return delayedExecutor(time, unit, task -> ForkJoinPool.commonPool().execute(task));
    }

    @Intercept.Body("java.util.concurrent.CompletableFuture.delayedExecutor")
    public static Executor delayedExecutor(long time, TimeUnit unit, Executor executor) {
        long nanos = unit.toNanos(time);
        return task -> delayer().schedule(() -> executor.execute(task), nanos, TimeUnit.NANOSECONDS);
    }

    private static ScheduledThreadPoolExecutor delayer() {
        if (!ThreadCalls.runsNode()) {
            throw Carrier.refusal("scheduled a delayed task", "schedule it from code that runs on a node");
        }
        return SimulatedProcess.current().singleton("delayer", () -> {
            ScheduledThreadPoolExecutor delayer =
                    new ScheduledThreadPoolExecutor(1,
                            task -> asDaemon(new Thread(task, "CompletableFutureDelayScheduler")));
            delayer.setRemoveOnCancelPolicy(true);
            return delayer;
        });
    }

    /** Returns the thread pool for {@link AsynchronousFileChannel}s, except on Windows. */
    @Intercept.Read("sun.nio.ch.SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder.defaultExecutor")
    public static Object fileThreads(Object real) {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? real : SimulatedProcess.of(thread).singleton("files", PoolCalls::newFilePool);
    }

    private static Executor newFilePool() {
        ThreadFactory factory = Executors.defaultThreadFactory();
        return Executors.newCachedThreadPool(task -> asDaemon(factory.newThread(task)));
    }

    /** Marks a thread as a daemon, because the JDK's own threads do not keep a process alive. */
    private static Thread asDaemon(Thread thread) {
        thread.setDaemon(true);
        return thread;
    }

    @Intercept.BeforeBody("java.util.concurrent.ThreadPoolExecutor.runWorker")
    public static void beforeRunWorker(ThreadPoolExecutor executor) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.executor().join(executor);
        }
    }

    /**
     * Lets a pool thread be preempted between two tasks. A task's future is complete before its thread is ready for
     * the next task, and other threads may notice that gap.
     */
    @Intercept.BeforeBody("java.util.concurrent.ThreadPoolExecutor.getTask")
    public static void beforeGetTask() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.executor().endTask();
            AccessInstructions.sharedOperation("ThreadPoolExecutor.getTask");
        }
    }

    @Intercept.BeforeBody({"java.util.concurrent.ThreadPoolExecutor.execute",
        "java.util.concurrent.ScheduledThreadPoolExecutor.delayedExecute"})
    public static void beforeExecute(Object executor, Object task) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread == null) {
            return;
        }
        thread.executor().submitTo(executor);
        thread.process().threads().listener().ifPresent(listener -> listener.submits(thread, task));
        if (task instanceof RunnableScheduledFuture<?> scheduled) {
            reportDelay(SimulatedProcess.of(thread), scheduled);
        }
        if (!(executor instanceof ScheduledThreadPoolExecutor)) {
            QueueReports.submits(thread, (ThreadPoolExecutor) executor);
            noteSubmission(thread, (ThreadPoolExecutor) executor, task);
        }
    }

    /** Prepares the note that an explanation shows if the task never starts. */
    private static void noteSubmission(SimulatedThread thread, ThreadPoolExecutor executor, Object task) {
        StepNotes notes = notes();
        if (notes == null) {
            return;
        }
        if (isApplicationOnStack(notes)) {
            notes.expect(executor, task, Clause.of("submits a task that its pool never starts"), notes.site());
        } else if (worksForRequest(thread)) {
            notes.expect(executor, task, Clause.of("never gets a thread for a request, as its pool (size %s) stays"
                    + " busy", executor.getMaximumPoolSize()), Note.Site.NONE);
        }
    }

    private static boolean isApplicationOnStack(StepNotes notes) {
        return !notes.site().location().isEmpty();
    }

    /** A periodic task keeps the request that happened to start it, but does not work for that request. */
    private static boolean worksForRequest(SimulatedThread thread) {
        return SimulatedProcess.of(thread).jvm().port().calls().request().isOpen()
                && !(thread.executor().pool() instanceof ScheduledThreadPoolExecutor);
    }

    @Intercept.BeforeBody("java.util.concurrent.ScheduledThreadPoolExecutor.reExecutePeriodic")
    public static void beforeRepetition(Object executor, Object task) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            reportDelay(SimulatedProcess.of(thread), (RunnableScheduledFuture<?>) task);
        }
    }

    private static void reportDelay(SimulatedProcess process, RunnableScheduledFuture<?> task) {
        if (task.getClass().getClassLoader() != null) {
            // Asking a decorated task for its delay would run the application's code.
            return;
        }
        if (process.node() == null || process.node().isServer()) {
            // Only the application's own nodes have work that the recovery phase waits for.
            return;
        }
        boolean isExistingTest = process.runtime().world().deviations().areEnabled();
        if (isExistingTest) {
            // Existing tests have no recovery phase.
            return;
        }
        process.jvm().port().delayedTask(process.node(), task.getDelay(TimeUnit.NANOSECONDS),
                () -> process.isAlive() && !task.isDone());
    }

    @Intercept.BeforeCall(value = "java.util.concurrent.ThreadPoolExecutor.beforeExecute", by = Intercept.Callers.JDK)
    public static void beforeTask(Object executor, Thread worker, Object task) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.beginTask();
            thread.process().threads().listener().ifPresent(listener -> listener.takes(thread, task));
        }
        StepNotes notes = notes();
        if (notes != null) {
            notes.complete(executor, task);
        }
    }

    /** Records a rejection for explanations, because most policies throw no exception. */
    @Intercept.BeforeBody("java.util.concurrent.ThreadPoolExecutor.reject")
    public static void beforeReject(ThreadPoolExecutor executor, Object task) {
        StepNotes notes = notes();
        if (notes != null && isApplicationOnStack(notes)) {
            notes.complete(executor, task);
            notes.add(Note.Kind.SETBACK, Carrier.withoutEffect(executor::isShutdown)
                    ? Clause.of("submits a task to a pool that is shut down")
                    : Clause.of("submits a task to a full pool"), "");
        }
    }

    /** Returns null unless the calling thread is simulated, and notes are enabled. */
    static StepNotes notes() {
        // This test comes first, because it is much faster than finding the thread.
        boolean areAnyEnabled = StepNotes.takers != 0;
        if (!areAnyEnabled || SimulatedThread.current() == null) {
            return null;
        }
        return StepNotes.current();
    }

    /** Records for explanations that a library sets a timer for a request, such as a deadline or a backoff. */
    @Intercept.BeforeCall(value = "java.util.concurrent.ScheduledExecutorService.schedule",
            by = Callers.CODE_UNDER_TEST)
    public static void beforeSchedule(Object executor, Object task, long delay, TimeUnit unit) {
        long millis = unit == null ? 0 : unit.toMillis(delay);
        if (millis >= SHORTEST_NOTED_MILLIS && millis <= LONGEST_NOTED_MILLIS) {
            noteInLibrary(method -> Clause.of(Clause.Type.LIBRARY_TIMER, "sets a timer of %sms in %s", millis, method));
        }
    }

    @Intercept.BeforeBody("java.util.concurrent.ForkJoinPool$WorkQueue.topLevelExec")
    public static void beforeForkJoinTask(Object queue) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.beginTask();
        }
    }

    /** Records for explanations that a library cancels such a timer. */
    @Intercept.BeforeCall(value = {"java.util.concurrent.Future.cancel", "java.util.concurrent.ScheduledFuture.cancel"},
            by = Callers.CODE_UNDER_TEST)
    public static void beforeCancelCall(Object future) {
        if (future instanceof ScheduledFuture<?>) {
            noteInLibrary(method -> Clause.of(Clause.Type.LIBRARY_TIMER, "cancels a timer in %s", method));
        }
    }

    private static void noteInLibrary(Function<String, Clause> clause) {
        StepNotes notes = notes();
        if (notes == null) {
            return;
        }
        SimulatedProcess process = SimulatedProcess.current();
        if (process.jvm().port().calls().request().isOpen()) {
            process.frames().libraryMethod()
                    .ifPresent(method -> notes.add(Note.Kind.ACTION, clause.apply(method), ""));
        }
    }

    /** Records for explanations that the application cancels a scheduled task. */
    @Intercept.BeforeBody({"java.util.concurrent.ScheduledThreadPoolExecutor$ScheduledFutureTask.cancel",
        "java.util.TimerTask.cancel"})
    public static void beforeCancel(Object task) {
        StepNotes notes = notes();
        if (notes == null || !notes.site().callee().equals("cancel")) {
            return;
        }
        boolean isDone = task instanceof Future<?> future && Unsimulated.call(future::isDone);
        if (!isDone) {
            notes.add(Note.Kind.SETBACK, Clause.of("cancels a scheduled task"), "");
        }
    }
}

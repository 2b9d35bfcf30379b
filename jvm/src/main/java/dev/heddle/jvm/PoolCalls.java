package dev.heddle.jvm;

import dev.heddle.jvm.rewriting.Intercept;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/** The pools that the JDK keeps for the whole JVM. In a simulation, each process has its own. */
public final class PoolCalls {
    private PoolCalls() {}

    @Intercept.Call("java.lang.Runtime.availableProcessors")
    public static int availableProcessors(Runtime runtime) {
        return Carrier.current() == null ? runtime.availableProcessors() : SimulatedJvm.PROCESSORS;
    }

    @Intercept.Read({"java.util.concurrent.ForkJoinPool.common", "java.util.concurrent.CompletableFuture.ASYNC_POOL",
        "java.util.concurrent.SubmissionPublisher.ASYNC_POOL?"})
    public static Object commonPool(Object real) {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? real : thread.process.commonPool();
    }

    @Intercept.Read("java.util.concurrent.CompletableFuture.USE_COMMON_POOL?")
    public static boolean usesCommonPool(boolean real) {
        return real || SimulatedThread.current() != null;
    }

    @Intercept.Read("java.util.concurrent.ForkJoinPool.COMMON_PARALLELISM?")
    public static int commonParallelism(int real) {
        return SimulatedThread.current() == null ? real : CommonPool.PARALLELISM;
    }

    /** The number of parts into which a parallel stream is split. */
    @Intercept.Read("java.util.stream.AbstractTask.LEAF_TARGET")
    public static int leafTarget(int real) {
        return SimulatedThread.current() == null ? real : 4 * CommonPool.PARALLELISM;
    }

    /** The timeouts of {@link CompletableFuture}, before Java 25 moved them to the common pool. */
    @Intercept.Read("java.util.concurrent.CompletableFuture$Delayer.delayer?")
    public static Object delayer(Object real) {
        SimulatedThread thread = SimulatedThread.current();
        return thread == null ? real : thread.process.singleton("delayer", () -> {
            ScheduledThreadPoolExecutor delayer =
                    new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "CompletableFutureDelayScheduler"));
            delayer.setRemoveOnCancelPolicy(true);
            return delayer;
        });
    }

    @Intercept.BeforeBody("java.util.concurrent.ThreadPoolExecutor.runWorker")
    public static void beforeRunWorker(ThreadPoolExecutor executor) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.executor = executor;
        }
    }

    /** A task's future is complete before its thread is ready for the next task. Others may notice the gap. */
    @Intercept.BeforeBody("java.util.concurrent.ThreadPoolExecutor.getTask")
    public static void beforeGetTask() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.feedsExecutor = false;
            Instructions.operation(true, "ThreadPoolExecutor.getTask");
        }
    }

    @Intercept.BeforeBody({"java.util.concurrent.ThreadPoolExecutor.execute",
        "java.util.concurrent.ScheduledThreadPoolExecutor.delayedExecute"})
    public static void beforeExecute(Object executor) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && thread.executor == executor) {
            thread.feedsExecutor = true;
        }
    }
}

package dev.heddle.harness.search.watchdog;

import dev.heddle.harness.world.thread.ExecutionThreads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A sample of the activity of a thread and its process.
 *
 * @param wallNanos the wall-clock time
 * @param cpuNanos the CPU time that the thread has used
 * @param processCpuNanos the CPU time that the whole process has used
 * @param loadedClasses the number of classes that the process has loaded
 */
public record ThreadSample(
        Activity activity, long wallNanos, long cpuNanos, long processCpuNanos, long loadedClasses, Heap heap) {
    /** The cap on the time counted between two samples, in case the machine was suspended. */
    public static final long LONGEST_GAP_NANOS = 200_000_000L;
    /** The ids of the threads that {@linkplain Watchdog#excusing wait for another worker}. */
    static final Set<Long> EXCUSED = ConcurrentHashMap.newKeySet();

    /** A thread or process is idle if its CPU time is below {@code 1 / IDLE_PART} of the elapsed time. */
    private static final int IDLE_PART = 50;

    private static final int STACK_DEPTH = 256;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** A thread's state, as far as a {@link Watchdog} is concerned. */
    public enum Activity {
        RUNNING,
        LOADING_CLASSES,
        /** Waiting for a monitor, another thread or a timeout. */
        WAITING,
        /** Running native code, which may be computing or waiting for input. */
        NATIVE,
        /** Stopped by a debugger, or waiting for another worker. */
        SUSPENDED
    }

    /**
     * Heap usage.
     *
     * @param allocatedBytes the memory that the thread has allocated
     * @param collectorNanos the time that the process has spent in garbage collection
     */
    public record Heap(long allocatedBytes, long collectorNanos) {}

    public static ThreadSample of(Thread thread) {
        long id = thread.threadId();
        long processCpuNanos = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
        return new ThreadSample(
                activity(thread),
                WallClock.nanos(),
                // The JVM does not measure virtual threads.
                thread.isVirtual() ? processCpuNanos : THREADS.getThreadCpuTime(id),
                processCpuNanos,
                ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount(),
                heap(id));
    }

    private static Heap heap(long thread) {
        long millis = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime).sum();
        long bytes = THREADS instanceof com.sun.management.ThreadMXBean own ? own.getThreadAllocatedBytes(thread) : 0;
        return new Heap(bytes, TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private static Activity activity(Thread thread) {
        ThreadInfo info = THREADS.getThreadInfo(thread.threadId(), STACK_DEPTH);
        if (info == null) {
            // The thread has ended, or is virtual.
            return thread.getState() == Thread.State.BLOCKED ? Activity.WAITING : Activity.RUNNING;
        }
        StackTraceElement[] stack = info.getStackTrace();
        if (info.isSuspended() || EXCUSED.contains(ExecutionThreads.runningOn(thread).threadId())) {
            return Activity.SUSPENDED;
        } else if (Stream.of(stack).anyMatch(ThreadSample::loadsClass)) {
            return Activity.LOADING_CLASSES;
        } else if (info.getThreadState() != Thread.State.RUNNABLE || thread.getState() == Thread.State.BLOCKED) {
            // The JVM's report calls a thread runnable if the owner of its monitor is a suspended continuation.
            return Activity.WAITING;
        }
        return stack.length > 0 && stack[0].isNativeMethod() ? Activity.NATIVE : Activity.RUNNING;
    }

    public static boolean loadsClass(StackTraceElement frame) {
        return frame.getMethodName().equals("loadClass") && frame.getClassName().equals(ClassLoader.class.getName());
    }

    /** Returns true if the thread was loading classes and a class has been loaded since an earlier sample. */
    boolean hasLoadedClassesSince(ThreadSample earlier) {
        return activity == Activity.LOADING_CLASSES && loadedClasses != earlier.loadedClasses;
    }

    /**
     * Returns the time since an earlier sample in which the thread could have made progress.
     *
     * <p>For a running thread, this is its CPU time. A waiting thread may depend on other threads, which need CPU time
     * as well. In that case, this is the CPU time of the process, or the wall-clock time if the process is idle.
     */
    long chanceNanosSince(ThreadSample earlier) {
        long elapsed = wallNanos - earlier.wallNanos;
        long own = cpuNanos - earlier.cpuNanos;
        boolean waits = switch (activity) {
            case WAITING -> true;
            case NATIVE, LOADING_CLASSES -> isIdle(own, elapsed);
            case RUNNING, SUSPENDED -> false;
        };
        if (activity == Activity.SUSPENDED) {
            return 0;
        } else if (!waits) {
            return own;
        }
        long process = processCpuNanos - earlier.processCpuNanos;
        return Math.min(isIdle(process, elapsed) ? elapsed : Math.min(process, elapsed), LONGEST_GAP_NANOS);
    }

    private static boolean isIdle(long cpuNanos, long elapsedNanos) {
        return cpuNanos * IDLE_PART < elapsedNanos;
    }
}

package dev.heddle.jvm.concurrent;

import dev.heddle.jvm.lang.HashCalls;
import dev.heddle.jvm.lang.StackCalls;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadView;
import java.lang.management.LockInfo;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Thread listings and counts. They cover the live threads of the calling process. */
public final class ThreadListCalls {
    private static final String BEAN = "sun.management.ThreadImpl.";

    /** The value that the JDK's management API returns when a metric is unavailable. */
    private static final long UNKNOWN = -1;

    private ThreadListCalls() {}

    private static SimulatedProcess process() {
        Carrier.current().dependsOnProcess();
        return SimulatedProcess.current();
    }

    private static List<Thread> live() {
        return ThreadView.liveIn(process());
    }

    @Intercept.Body("java.lang.Thread.getAllStackTraces")
    public static Object stackTraces() {
        Map<Thread, StackTraceElement[]> traces = new LinkedHashMap<>();
        live().forEach(thread -> traces.put(thread, stackTrace(thread, Integer.MAX_VALUE)));
        return traces;
    }

    private static StackTraceElement[] stackTrace(Thread thread, int depth) {
        return Frames.own(StackCalls.stackTrace(thread)).limit(depth).toArray(StackTraceElement[]::new);
    }

    // ---- thread groups ----

    private static Stream<Thread> liveIn(ThreadGroup group, boolean withSubgroups) {
        return live().stream().filter(
                thread -> withSubgroups ? group.parentOf(thread.getThreadGroup()) : group == thread.getThreadGroup());
    }

    @Intercept.Body("java.lang.ThreadGroup.activeCount")
    public static int activeCount(ThreadGroup group) {
        return (int) liveIn(group, true).count();
    }

    @Intercept.Body("java.lang.ThreadGroup.enumerate")
    public static int enumerate(ThreadGroup group, Thread[] into) {
        return enumerate(group, into, true);
    }

    @Intercept.Body("java.lang.ThreadGroup.enumerate")
    public static int enumerate(ThreadGroup group, Thread[] into, boolean withSubgroups) {
        Object[] threads = liveIn(group, withSubgroups).limit(into.length).toArray();
        System.arraycopy(threads, 0, into, 0, threads.length);
        return threads.length;
    }

    @Intercept.Body("java.lang.ThreadGroup.interrupt")
    public static void interrupt(ThreadGroup group) {
        liveIn(group, true).forEach(Thread::interrupt);
    }

    // ---- management ----

    @Intercept.Body(BEAN + "getThreadCount")
    public static int count() {
        return live().size();
    }

    @Intercept.Body(BEAN + "getDaemonThreadCount")
    public static int daemonCount() {
        return (int) live().stream().filter(Thread::isDaemon).count();
    }

    /**
     * Returns the peak number of application threads, including the main thread, or the current count if that is
     * larger.
     */
    @Intercept.Body(BEAN + "getPeakThreadCount")
    public static int peakCount() {
        return Math.max(count(), process().threads().peakCount() + 1);
    }

    @Intercept.Body(BEAN + "getTotalStartedThreadCount")
    public static long startedCount() {
        return Math.max(count(), process().threads().startedCount() + 1);
    }

    @Intercept.Body(BEAN + "getAllThreadIds")
    public static long[] ids() {
        return live().stream().mapToLong(ThreadCalls::id).toArray();
    }

    @Intercept.Body(BEAN + "findDeadlockedThreads")
    public static long[] deadlocked() {
        return inCycles(false);
    }

    @Intercept.Body(BEAN + "findMonitorDeadlockedThreads")
    public static long[] deadlockedOnMonitors() {
        return inCycles(true);
    }

    private static long[] inCycles(boolean onlyMonitors) {
        long[] ids = live().stream().filter(thread -> SimulatedThread.on(thread) != null
                && process().runtime().deadlocks().isInCycle(SimulatedThread.on(thread), onlyMonitors))
                .mapToLong(ThreadCalls::id).toArray();
        return ids.length == 0 ? null : ids;
    }

    /**
     * Reports CPU time and allocated bytes as unknown. The real values would differ between runs and would belong to
     * other threads.
     */
    @Intercept.Body({BEAN + "getThreadCpuTime", BEAN + "getThreadUserTime", BEAN + "getThreadAllocatedBytes"})
    public static long usage(Object bean, long id) {
        return UNKNOWN;
    }

    @Intercept.Body({BEAN + "getThreadCpuTime", BEAN + "getThreadUserTime", BEAN + "getThreadAllocatedBytes"})
    public static long[] usage(Object bean, long[] ids) {
        return LongStream.of(ids).map(id -> UNKNOWN).toArray();
    }

    @Intercept.Body(BEAN + "dumpAllThreads")
    public static Object dump(Object bean, boolean monitors, boolean synchronizers, int depth) {
        return infos(bean, ids(), depth);
    }

    @Intercept.Body(BEAN + "getThreadInfo")
    public static Object infos(Object bean, long[] ids, boolean monitors, boolean synchronizers) {
        return infos(bean, ids, Integer.MAX_VALUE);
    }

    @Intercept.Body(BEAN + "getThreadInfo")
    public static Object infos(Object bean, long[] ids, boolean monitors, boolean synchronizers, int depth) {
        return infos(bean, ids, depth);
    }

    @Intercept.Body(BEAN + "getThreadInfo")
    public static Object infos(Object bean, long[] ids, int depth) {
        Map<Long, Thread> threads = new HashMap<>();
        live().forEach(thread -> threads.put(ThreadCalls.id(thread), thread));
        return LongStream.of(ids).mapToObj(threads::get).map(thread -> thread == null ? null : info(thread, depth))
                .toArray(ThreadInfo[]::new);
    }

    /** Describes a thread without the locks that it holds. The JDK's constructors would read the real thread. */
    private static ThreadInfo info(Thread thread, int depth) {
        Memory memory = Memory.UNSAFE;
        ThreadInfo info = (ThreadInfo) memory.allocateInstance(ThreadInfo.class);
        memory.putLong(info, infoField("threadId"), ThreadCalls.id(thread));
        memory.putReference(info, infoField("threadName"), thread.getName());
        memory.putReference(info, infoField("threadState"), thread.getState());
        memory.putBoolean(info, infoField("daemon"), thread.isDaemon());
        memory.putInt(info, infoField("priority"), thread.getPriority());
        memory.putReference(info, infoField("stackTrace"), stackTrace(thread, depth));
        memory.putReference(info, infoField("lockedMonitors"), new MonitorInfo[0]);
        memory.putReference(info, infoField("lockedSynchronizers"), new LockInfo[0]);
        Stream.of("lockOwnerId", "blockedTime", "waitedTime")
                .forEach(name -> memory.putLong(info, infoField(name), UNKNOWN));
        SimulatedThread simulated = SimulatedThread.on(thread);
        if (simulated != null && simulated.awaitedObject() != null) {
            addAwaitedLock(info, simulated);
        }
        return info;
    }

    private static void addAwaitedLock(ThreadInfo info, SimulatedThread waiting) {
        Object awaited = waiting.awaitedObject();
        HashCalls.beforeIdentityHashCode(awaited);
        LockInfo lock = new LockInfo(awaited.getClass().getName(), System.identityHashCode(awaited));
        Memory.UNSAFE.putReference(info, infoField("lock"), lock);
        Memory.UNSAFE.putReference(info, infoField("lockName"), lock.toString());
        // Only the monitors of suspended threads are recorded.
        boolean isHeldByCaller = waiting.realThread() != Thread.currentThread() && Thread.holdsLock(awaited);
        SimulatedThread holder = isHeldByCaller ? SimulatedThread.current() : waiting.holderOfAwaitedLock();
        if (holder != null) {
            Memory.UNSAFE.putLong(info, infoField("lockOwnerId"), ThreadCalls.id(holder.realThread()));
            Memory.UNSAFE.putReference(info, infoField("lockOwnerName"), holder.realThread().getName());
        }
    }

    private static long infoField(String name) {
        return Memory.offset(ThreadInfo.class, name);
    }
}

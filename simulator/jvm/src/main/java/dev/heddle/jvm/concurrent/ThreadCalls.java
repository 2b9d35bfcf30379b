package dev.heddle.jvm.concurrent;

import dev.heddle.jvm.fiber.ThreadInternals;
import dev.heddle.jvm.fiber.VirtualThreads;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadStarts;
import dev.heddle.jvm.thread.ThreadView;
import dev.heddle.jvm.thread.ThreadWaits;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.Locale;

/** The thread lifecycle: start, interruption and termination, and the properties that other threads can see. */
public final class ThreadCalls {
    private ThreadCalls() {}

    /** Waits for a thread's monitor before the call, because the body of a synchronized method would be too late. */
    @Intercept.BeforeCall({"java.lang.Thread.join", "java.lang.Thread.setName"})
    public static void beforeLocking(Thread target) {
        SimulatedThread caller = SimulatedThread.current();
        if (caller != null && target != null) {
            ThreadWaits.enterMonitor(caller, target);
        }
    }

    /** Like {@link #beforeLocking}, but also gives the thread its hash. */
    @Intercept.BeforeCall("java.lang.Thread.start")
    public static void beforeStart(Thread target) {
        if (runsNode()) {
            Instructions.enterMonitor(target);
        }
    }

    @Intercept.Call(value = "java.lang.Thread.start0", by = Intercept.Callers.JDK)
    public static void start(Thread thread) {
        ThreadStarts.start(thread);
    }

    public static boolean beginsExit() {
        SimulatedThread thread = SimulatedThread.current();
        return thread != null && !thread.isExiting();
    }

    @Intercept.Body(value = "java.lang.Thread.exit", when = "beginsExit")
    public static void exit() {
        SimulatedThread thread = SimulatedThread.current();
        thread.process().threads().exit(thread);
    }

    /**
     * Returns true if the calling thread runs a simulated thread, and false if it is an observer or outside any
     * simulation.
     */
    public static boolean runsNode() {
        return SimulatedThread.current() != null;
    }

    @Intercept.Body(value = "java.lang.Thread.dispatchUncaughtException", when = "runsNode")
    public static void uncaught(Thread thread, Throwable thrown) {
        SimulatedThread dying = SimulatedThread.current();
        dying.process().threads().dispatchUncaught(dying, thread, thrown);
    }

    @Intercept.Body("java.lang.Thread.setDefaultUncaughtExceptionHandler")
    public static void setDefaultHandler(Thread.UncaughtExceptionHandler handler) {
        Carrier.current().dependsOnProcess();
        Carrier.current().process().threads().defaultHandler(handler);
    }

    @Intercept.Body("java.lang.Thread.getDefaultUncaughtExceptionHandler")
    public static Thread.UncaughtExceptionHandler defaultHandler() {
        Carrier.current().dependsOnProcess();
        return Carrier.current().process().threads().defaultHandler();
    }

    /**
     * Returns true if the calling thread runs a node's code, and the given thread is a different thread that has been
     * started.
     */
    public static boolean isOther(Thread thread) {
        return thread != Thread.currentThread() && runsNode() && thread.getState() != Thread.State.NEW;
    }

    /** Interrupts another thread of this simulation. Ignores all other threads. */
    @Intercept.Body(value = "java.lang.Thread.interrupt", when = "isOther")
    public static void interrupt(Thread target) {
        ThreadWaits.interrupt(target);
    }

    @Intercept.Body(value = "java.lang.Thread.isInterrupted", when = "isOther")
    public static boolean isInterrupted(Thread target) {
        return ThreadView.isInterrupted(target);
    }

    @Intercept.Call("java.lang.Thread.isAlive")
    public static boolean isAlive(Thread target) {
        return ThreadView.isAlive(target);
    }

    public static boolean isKnown(Thread target) {
        return runsNode() && SimulatedThread.on(target) != null;
    }

    @Intercept.Body(value = "java.lang.Thread.threadState", when = "isKnown")
    public static Thread.State state(Thread target) {
        return ThreadView.state(target);
    }

    public static boolean hasHiddenStack(Thread target) {
        return ThreadView.hasHiddenStack(target);
    }

    @Intercept.Body(value = "java.lang.Thread.getStackTrace", when = "hasHiddenStack")
    public static StackTraceElement[] hiddenStack(Thread target) {
        return ThreadView.hiddenStack(target);
    }

    /**
     * Hides a fiber's host from the JDK, which keeps pools, random probes and buffers by carrier thread. Only the
     * classes of the continuations themselves see the host.
     */
    @Intercept.Call(value = "jdk.internal.access.JavaLangAccess.currentCarrierThread", by = Intercept.Callers.JDK)
    public static Thread carrierThread(Object access) {
        return ThreadInternals.carrierOf(Thread.currentThread());
    }

    @Intercept.Call(value = "java.lang.Thread.currentCarrierThread", by = Intercept.Callers.JDK)
    public static Thread carrierThread() {
        return ThreadInternals.carrierOf(Thread.currentThread());
    }

    @Intercept.Call(value = {"java.lang.Thread.getId", "java.lang.Thread.threadId"},
            by = Intercept.Callers.CODE_UNDER_TEST)
    @SuppressWarnings("deprecation")
    public static long id(Thread target) {
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return target.getId();
        }
        if (SimulatedThread.on(target) == null && target == Thread.currentThread()) {
            // Engine and property code runs on any idle thread, so it always gets the same thread id.
            return 1;
        }
        return SimulatedProcess.of(carrier).statics().threadId(target);
    }

    /** Returns the id by which a read-write lock tells its readers apart. */
    @Intercept.Body("java.util.concurrent.locks.LockSupport.getThreadId")
    public static long idForLock(Thread target) {
        return ThreadView.uniqueId(target);
    }

    /** Writes what the JDK does, but with the simulated id. An observer gets none, as it must not use one up. */
    @Intercept.Body({"java.lang.Thread.toString", VirtualThreads.BOUND_CLASS + ".toString"})
    public static String describe(Object thread) {
        Thread target = (Thread) thread;
        StringBuilder text = new StringBuilder("Thread[#");
        if (runsNode()) {
            text.append(id(target));
        }
        if (ThreadView.isVirtual(target)) {
            return text.insert(0, "Virtual").append(target.getName().isEmpty() ? "" : ",").append(target.getName())
                    .append("]/").append(target.getState().name().toLowerCase(Locale.ROOT)).toString();
        }
        ThreadGroup group = target.getThreadGroup();
        return text.append(',').append(target.getName()).append(',').append(target.getPriority()).append(',')
                .append(group == null ? "" : group.getName()).append(']').toString();
    }

    /** Ignores the scheduler, because the engine chooses which thread runs. */
    @Intercept.Body("java.lang.ThreadBuilders.newVirtualThread")
    public static Thread newVirtualThread(Object scheduler, String name, int characteristics, Runnable task) {
        Unsimulated.run(VirtualThreads::prepare);
        return VirtualThreads.create(name, characteristics, task);
    }

    @Intercept.Call(value = "java.lang.Thread.isVirtual", by = Intercept.Callers.CODE_UNDER_TEST)
    public static boolean isVirtual(Thread target) {
        return ThreadView.isVirtual(target);
    }
}

package dev.heddle.jvm;

import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.thread.ExecutionThreads;
import dev.heddle.jvm.rewriting.Intercept;
import dev.heddle.jvm.rewriting.RewriterOwner;
import java.util.Objects;
import java.util.concurrent.ForkJoinWorkerThread;

/** The thread lifecycle: start, interruption and termination, and the properties that other threads can see. */
public final class ThreadCalls {
    /** The flag of the same name in {@link Thread}. */
    private static final int NO_INHERIT_THREAD_LOCALS = 1 << 2;

    private ThreadCalls() {}

    /** Waits for a thread's monitor. In Java 17 these methods are synchronized, so their bodies would be too late. */
    @Intercept.BeforeCall({"java.lang.Thread.join", "java.lang.Thread.setName"})
    public static void beforeLocking(Thread target) {
        SimulatedThread caller = SimulatedThread.current();
        if (caller != null && target != null) {
            caller.process.jvm.locks.enter(caller, target);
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
        Carrier carrier = Carrier.current();
        if (carrier == null || isService(thread)) {
            RealThread.start(thread);
            return;
        }
        if (carrier.running == null && carrier.runsSharedInitializer()) {
            // Such a thread outlives the execution, as its class does.
            RealThread.start(thread);
            return;
        }
        if (SimulatedThread.on(thread) != null) {
            throw new IllegalThreadStateException();
        }
        if (carrier.running == null) {
            startByObserver(carrier, thread);
        } else {
            startInProcess(carrier, thread);
        }
    }

    private static void startByObserver(Carrier carrier, Thread thread) {
        if (carrier.initialization == null) {
            throw Carrier.refusal("started a thread", "start it from code that runs on a node");
        }
        // Each process that uses the class initializes it again, and starts its own thread.
        carrier.dependsOnProcess();
        RealThread.removeUnstarted(thread);
    }

    private static void startInProcess(Carrier carrier, Thread thread) {
        SimulatedThread starter = carrier.running;
        if (starter.process.node() == null) {
            throw Carrier.refusal(
                    "started a thread that does not belong to any node", "start it in an actor, or use a cluster");
        }
        if (!starter.process.isAlive()) {
            throw new ProcessEnded();
        }
        carrier.dependsOnProcess();
        starter.process.threads.start(thread);
        starter.spinning.countThreadStart();
    }

    /**
     * Returns true for JDK and engine threads, and for threads that run an observer's parallel stream. The JDK HTTP
     * client's thread belongs to its node.
     */
    private static boolean isService(Thread thread) {
        if (thread.getClass().getName().matches("jdk\\.internal\\.(?!net\\.).*")) {
            return true;
        }
        if (runsNode()) {
            return false;
        }
        return thread instanceof ForkJoinWorkerThread || thread.getName().equals(ExecutionThreads.NAME);
    }

    @Intercept.BeforeBody("java.lang.Thread.exit")
    public static void beforeExit() {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            thread.process.threads.exit(thread);
        }
    }

    /**
     * Returns true if the calling thread runs a simulated thread, and false if it is an observer or outside any
     * simulation.
     */
    public static boolean runsNode() {
        return SimulatedThread.current() != null;
    }

    /** Passes an exception to the application's handler. If there is none, reports a node failure. */
    @Intercept.Body(value = "java.lang.Thread.dispatchUncaughtException", when = "runsNode")
    public static void uncaught(Thread thread, Throwable thrown) {
        SimulatedThread dying = SimulatedThread.current();
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        if (handler instanceof ThreadGroup group && !handlesExceptions(group)) {
            handler = dying.process.defaultHandler;
        }
        try {
            if (handler == null) {
                printUncaught(dying.process, thread, thrown);
                dying.process.threads.died(dying, thrown);
            } else if (dying.process.threads.isMain(dying) || UncaughtErrors.endsSimulation(thrown)) {
                // A handler must not hide these failures from the engine.
                printUncaught(dying.process, thread, thrown);
                dying.uncaught(thrown);
            } else {
                if (thrown instanceof StackOverflowError) {
                    // No handler can mean to recover from an endless recursion, so it remains a failure.
                    dying.uncaught(thrown);
                }
                handler.uncaughtException(thread, thrown);
            }
        } catch (HookError error) {
            dying.process.jvm.world.threads().fail(error);
        } catch (ProcessEnded crash) {
            // The node crashed in the handler.
        }
    }

    private static void printUncaught(SimulatedProcess process, Thread thread, Throwable thrown) {
        if (process.errorStream != null && !(thrown instanceof VirtualMachineError)) {
            process.errorStream.print("Exception in thread \"" + name(thread) + "\" ");
            thrown.printStackTrace(process.errorStream);
        }
    }

    /** Returns true if the application has overridden the handler of a group or of one of its ancestors. */
    private static boolean handlesExceptions(ThreadGroup group) {
        try {
            return group != null && (handlesExceptions(group.getParent())
                    || group.getClass().getMethod("uncaughtException", Thread.class, Throwable.class)
                            .getDeclaringClass().getClassLoader() instanceof RewriterOwner);
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    @Intercept.Body("java.lang.Thread.setDefaultUncaughtExceptionHandler")
    public static void setDefaultHandler(Thread.UncaughtExceptionHandler handler) {
        Carrier.current().dependsOnProcess();
        Carrier.current().process().defaultHandler = handler;
    }

    @Intercept.Body("java.lang.Thread.getDefaultUncaughtExceptionHandler")
    public static Thread.UncaughtExceptionHandler defaultHandler() {
        Carrier.current().dependsOnProcess();
        return Carrier.current().process().defaultHandler;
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
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread != null && thread.process.jvm == SimulatedThread.current().process.jvm) {
            thread.interrupted = true;
            WaitCalls.noteInterrupt(thread);
            switch (thread.state) {
                case PARKED, SLEEPING, WAITING -> thread.wake();
                default -> {}
            }
        }
    }

    @Intercept.Body(value = "java.lang.Thread.isInterrupted", when = "isOther")
    public static boolean isInterrupted(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        return thread != null && thread.interrupted;
    }

    @Intercept.Call("java.lang.Thread.isAlive")
    public static boolean isAlive(Thread target) {
        SimulatedThread thread = Carrier.current() == null ? null : SimulatedThread.on(target);
        return thread == null ? target.isAlive() : thread.state != SimulatedThread.State.ENDED;
    }

    /**
     * Returns false for a worker, which represents the main thread or a pool thread. The threads that a worker
     * creates inherit this value, so they are not daemons either.
     */
    @Intercept.Call("java.lang.Thread.isDaemon")
    public static boolean isDaemon(Thread target) {
        SimulatedThread thread = Carrier.current() == null ? null : SimulatedThread.on(target);
        return target.isDaemon() && (thread == null || thread.isApplicationThread());
    }

    public static boolean isKnown(Thread target) {
        return runsNode() && SimulatedThread.on(target) != null;
    }

    @Intercept.Body(value = "java.lang.Thread.getState|java.lang.Thread.threadState", when = "isKnown")
    public static Thread.State state(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread.spinning.isPausing()) {
            return Thread.State.RUNNABLE;
        }
        return switch (thread.state) {
            case NEW, RUNNING, READY, PREEMPTED -> Thread.State.RUNNABLE;
            case PARKED, SLEEPING, WAITING -> thread.waitsForever() ? Thread.State.WAITING : Thread.State.TIMED_WAITING;
            case BLOCKED -> Thread.State.BLOCKED;
            case ENDED -> Thread.State.TERMINATED;
        };
    }

    /** Returns the name of a thread. A worker has the name that a real pool thread would have. */
    @Intercept.Call(value = "java.lang.Thread.getName", by = Intercept.Callers.CODE_UNDER_TEST)
    public static String name(Thread target) {
        SimulatedThread thread = SimulatedThread.on(target);
        return thread == null || thread.isApplicationThread() ? target.getName() : thread.name;
    }

    @Intercept.Call(value = "java.lang.Thread.setName", by = Intercept.Callers.CODE_UNDER_TEST)
    public static void rename(Thread target, String name) {
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread == null || thread.isApplicationThread()) {
            target.setName(name);
        } else {
            thread.name = Objects.requireNonNull(name, "name");
        }
    }

    @Intercept.Call(value = {"java.lang.Thread.getId", "java.lang.Thread.threadId"},
            by = Intercept.Callers.CODE_UNDER_TEST)
    @SuppressWarnings("deprecation")
    public static long id(Thread target) {
        Carrier carrier = Carrier.current();
        if (carrier == null) {
            return target.getId();
        }
        SimulatedThread thread = SimulatedThread.on(target);
        if (thread == null && target == carrier.thread) {
            // Engine and property code runs on any idle thread, so it always gets the same thread id.
            return 1;
        }
        boolean isWorker = thread != null && !thread.isApplicationThread();
        return carrier.process().statics.threadId(isWorker ? thread : target);
    }

    /**
     * Creates an ordinary thread in place of a virtual thread. That is enough, because only one thread runs at a time.
     */
    @Intercept.Body("java.lang.ThreadBuilders.newVirtualThread?")
    public static Thread newVirtualThread(Object scheduler, String name, int characteristics, Runnable task) {
        return new Virtual(task, name == null ? "" : name, (characteristics & NO_INHERIT_THREAD_LOCALS) == 0);
    }

    @Intercept.Call(value = "java.lang.Thread.isVirtual", by = Intercept.Callers.CODE_UNDER_TEST)
    public static boolean isVirtual(Thread thread) {
        return thread instanceof Virtual || thread.getClass().getName().equals("java.lang.VirtualThread");
    }

    private static final class Virtual extends Thread {
        Virtual(Runnable task, String name, boolean inheritsThreadLocals) {
            super(null, task, name, 0, inheritsThreadLocals);
            setDaemon(true);
        }
    }
}

package dev.heddle.jvm.thread;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.log.ApplicationLog;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.stack.Frames;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * A real thread that takes part in a simulation.
 *
 * <p>A carrier either runs the code of a {@link SimulatedThread}, or <i>observes</i>. An observer runs the engine, and
 * the scenario's functions that the engine calls. It sees the clock and the static fields of the process that ran last,
 * but nothing that it does changes the execution.
 *
 * <p>Carriers are found through a table, because other threads look for them too, and thread-local variables belong to
 * the application.
 */
public final class Carrier {
    private static final long ID = Memory.offset(Thread.class, "tid");
    private static final Entry[] TABLE = new Entry[1 << 12];

    final Thread thread;
    /** The simulation that this thread first joined. */
    final ThreadRuntime home;
    /** The simulation, or null while the thread is running outside it. */
    ThreadRuntime runtime;
    /** The simulated thread whose code is running, or null while the thread is observing. */
    SimulatedThread running;
    /** The application's thread that this is, or null for a thread of the engine. */
    SimulatedThread resident;
    /** The simulated thread that occupies this thread, even while it is suspended, or null. */
    SimulatedThread mounted;
    /** The nesting depth of shared class initializers, which run once for all processes. */
    private int sharedInitializers;
    /** The value of {@link #running} before the outermost shared initializer began. */
    private SimulatedThread beforeInitializers;
    /** The initializer that the thread is running for one process, or null. */
    private ClassInitializer initializer;

    /** The process whose files the engine or a property is currently accessing, or null. */
    private AbstractProcess visited;

    /** True while the thread must stop at its next call into the simulation; see {@link #whileExcluded}. */
    private volatile boolean isExcluded;

    private record Entry(Carrier carrier, Entry next) {}

    private Carrier(Thread thread, ThreadRuntime home) {
        this.thread = thread;
        this.home = home;
    }

    /** Returns the carrier of a thread, or null. A thread that asks for its own waits while it is excluded. */
    static Carrier of(Thread thread) {
        WorkerThread own = WorkerThread.of(thread);
        Carrier carrier = own == null ? find(thread) : own.worker.carrier;
        if (carrier != null && carrier.isExcluded) {
            carrier.awaitAdmission();
        }
        return carrier;
    }

    private static Carrier find(Thread thread) {
        for (Entry entry = TABLE[index(thread)]; entry != null; entry = entry.next) {
            if (entry.carrier.thread == thread) {
                return entry.carrier;
            }
        }
        return null;
    }

    /** Returns the thread whose stack the calling code uses. That is the current thread, except in a pool's worker. */
    public static Thread ownerOfStack() {
        return WorkerThread.ownerOfStack(Thread.currentThread());
    }

    /** Runs code on another thread, and meanwhile keeps this carrier's thread out of the simulation. */
    void whileExcluded(Runnable code) {
        isExcluded = true;
        try {
            code.run();
        } finally {
            isExcluded = false;
            Memory.UNSAFE.unpark(thread);
        }
    }

    private void awaitAdmission() {
        while (isExcluded && thread == ownerOfStack()) {
            // The execution is aborted, so its interrupts no longer matter. They would keep the thread from parking.
            RealThread.clearInterrupt(Thread.currentThread());
            Memory.UNSAFE.park(false, 0);
        }
    }

    /** Returns the carrier of the calling thread if it is in a simulation now, otherwise null. */
    public static Carrier current() {
        Carrier carrier = of(Thread.currentThread());
        return carrier == null || carrier.runtime == null ? null : carrier;
    }

    /**
     * Returns the process that ran last in the calling thread's simulation, even if the thread is outside of it now.
     * Returns null if the thread belongs to no simulation.
     */
    public static AbstractProcess lastObserved() {
        Carrier carrier = of(Thread.currentThread());
        return carrier == null ? null : carrier.home.observed;
    }

    /** Runs application code, such as {@code toString}, without affecting the execution. */
    public static <T> T withoutEffect(Supplier<T> code) {
        Carrier carrier = current();
        return carrier == null ? code.get() : carrier.runtime.observe(code);
    }

    /** Returns the simulation that this thread is in now. */
    public ThreadRuntime runtime() {
        return runtime;
    }

    /** Returns the simulated thread whose code is running, or null while this thread is observing. */
    public SimulatedThread running() {
        return running;
    }

    /** Returns the process whose clock and static fields this thread sees. */
    public AbstractProcess process() {
        return running != null ? running.process : runtime.observed;
    }

    /**
     * Returns the process whose files the running code uses, or null if it uses the real files, as the scenario's own
     * functions do. The initializers of runtimes that all processes share also use the real files, because Mockito, for
     * example, writes a jar that the real JVM has to read.
     */
    public AbstractProcess fileOwner() {
        if (sharedInitializers > 0) {
            return null;
        }
        if (running != null) {
            return running.process;
        }
        boolean initializesForNode = initializer != null && process().node() != null;
        return initializesForNode ? process() : visited;
    }

    /** Runs engine or property code with access to the files of a process. */
    public <T> T withFilesOf(AbstractProcess process, Callable<T> code) throws Exception {
        AbstractProcess before = visited;
        visited = process;
        try {
            return code.call();
        } finally {
            visited = before;
        }
    }

    /** Returns the initializer that this thread is running for one process, or null. */
    public ClassInitializer initializer() {
        return initializer;
    }

    public void initializer(ClassInitializer innermost) {
        initializer = innermost;
    }

    /** Records that the running code has read process-specific state. */
    public void dependsOnProcess() {
        if (initializer != null) {
            initializer.markAsDependentOnProcess();
        }
    }

    /**
     * Called before the initializer of a class that all processes share. The initializer runs in only one execution, so
     * it runs as an observer, which cannot change that execution.
     */
    public void beginSharedInitializer() {
        sharedInitializers++;
        if (sharedInitializers == 1) {
            beforeInitializers = running;
            running = null;
        }
    }

    public void endSharedInitializer() {
        sharedInitializers--;
        if (sharedInitializers == 0) {
            running = beforeInitializers;
        }
    }

    /** Returns true within the initializer of a class that all processes share. */
    public boolean runsSharedInitializer() {
        return sharedInitializers > 0;
    }

    /** Returns true if the running code's results may be kept for later executions. */
    public boolean outlivesExecution() {
        boolean isInitializing = initializer != null || sharedInitializers > 0;
        boolean isInBackground = running != null && running.process.node() == null;
        return isInitializing || isInBackground;
    }

    /** Returns the log of the code that the calling thread is running, or null if it is not running a node's code. */
    public static ApplicationLog log() {
        Carrier carrier = current();
        if (carrier == null) {
            return null;
        }
        if (carrier.sharedInitializers > 0 || carrier.process().isKilled()) {
            // Discard the output: the initializer is not part of any execution, and a killed container is only
            // unwinding its stacks.
            return new ApplicationLog();
        }
        return carrier.running == null ? null : carrier.runtime.port.log();
    }

    static synchronized Carrier add(Thread thread, ThreadRuntime home) {
        assert of(thread) == null : "a thread has only one carrier";
        Carrier carrier = new Carrier(thread, home);
        TABLE[index(thread)] = new Entry(carrier, TABLE[index(thread)]);
        return carrier;
    }

    static synchronized void remove(Carrier carrier) {
        Entry others = null;
        for (Entry entry = TABLE[index(carrier.thread)]; entry != null; entry = entry.next) {
            if (entry.carrier != carrier) {
                others = new Entry(entry.carrier, others);
            }
        }
        TABLE[index(carrier.thread)] = others;
    }

    private static int index(Thread thread) {
        return (int) Memory.UNSAFE.getLong(thread, ID) & (TABLE.length - 1);
    }

    /** Takes this thread out of its simulation until {@link #enter}. Only for code that must not link a lambda. */
    public void leave() {
        runtime = null;
        running = null;
    }

    /** @param simulated the thread whose code runs from now on, or null to observe */
    public void enter(ThreadRuntime simulation, SimulatedThread simulated) {
        runtime = simulation;
        running = simulated;
    }

    /** Runs code as if the thread were not in a simulation. */
    public <T> T outside(Supplier<T> code) {
        ThreadRuntime inside = runtime;
        SimulatedThread before = running;
        leave();
        try {
            return code.get();
        } finally {
            enter(inside, before);
        }
    }

    /**
     * Returns the error that aborts the calling code. A node's call is reported as uncontrolled behavior, and a call
     * from a scenario function as an error in the scenario.
     */
    public static Error refusal(String what, String remedy) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            return thread.refuse(what, remedy);
        }
        Carrier carrier = current();
        SimulatedThread initializing =
                carrier != null && carrier.sharedInitializers > 0 ? carrier.beforeInitializers : null;
        if (initializing != null && initializing.process.onRefusal != null) {
            // The class stays broken for all processes, so this execution must not continue either.
            Error error = initializing.refuse(what, remedy);
            carrier.runtime.port.uncontrolled(new UncontrolledBehavior(error.getMessage(), remedy, error));
            return error;
        }
        return HookError.wrong("the scenario", what + Frames.caller() + "; " + remedy);
    }

    /**
     * Marks the execution as unsupported because this thread is defining a class that cannot be rewritten. Also works
     * {@link #outside} of the simulation, where classes are defined.
     *
     * @return bytes that the JVM rejects, so that no later execution finds the class loaded
     */
    public static byte[] refuseClass(Throwable cause) {
        Carrier carrier = of(Thread.currentThread());
        if (carrier != null) {
            carrier.home.port.uncontrolled(new UncontrolledBehavior(
                    "the application defined a class that Heddle cannot rewrite (" + cause + ")",
                    "split the method or class if it is too large; otherwise please report this", cause));
        }
        return new byte[1];
    }

    /**
     * Loads a class {@link #outside} of the simulation. Uses no lambda, because the JVM would load further classes to
     * link it.
     */
    public Class<?> loadOutside(ClassLoader loader, String name) throws ClassNotFoundException {
        ThreadRuntime inside = runtime;
        SimulatedThread before = running;
        leave();
        try {
            return loader.loadClass(name);
        } finally {
            enter(inside, before);
        }
    }
}

package dev.heddle.jvm.thread;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.world.BlockedJob;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.thread.Fiber;
import dev.heddle.jvm.fiber.CurrentThread;
import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.fiber.ThreadInternals;
import dev.heddle.jvm.rewriting.ObjectHeader;
import dev.heddle.jvm.stack.StackBottom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The state that the threads of all processes in one simulation share. Only one of them runs at any time. */
public final class ThreadRuntime {
    final World world;
    final Port port;
    /** The default class loader for processes. */
    final ClassLoader loader;
    final IntrinsicLocks locks = new IntrinsicLocks();
    final DeadlockDetector deadlocks = new DeadlockDetector(this);
    /** The threads that are waiting or preempted, in the order in which they were suspended. */
    final List<SimulatedThread> suspended = new ArrayList<>();
    /** The process whose clock and static fields the scenario's functions see. */
    AbstractProcess observed;
    /** The number of currently preempted threads. */
    int preempted;

    private final List<SimulatedThread> suspendedView = Collections.unmodifiableList(suspended);
    private final Deque<Runnable> backlog = new ArrayDeque<>();
    private AbstractProcess background;
    private Listener listener;

    /** An observer of the moments at which preemption may become possible or impossible. */
    public interface Listener {
        /** Called when several actors, tasks or threads may share memory from now on. */
        void becomesConcurrent();

        /** Called before a node's thread starts or resumes. */
        void beginsRunning();
    }

    /** Creates a runtime, which can be used once {@link #begin} has been called. */
    public ThreadRuntime(World world, ClassLoader loader) {
        this.world = world;
        this.loader = loader;
        port = world.port();
        world.threads().useFibers(ThreadRuntime::newFiber);
    }

    private static Fiber newFiber(Thread thread) {
        return Unsimulated.call(() -> Fibers.create(thread));
    }

    /** Returns the classes for threads whose initializers look up JDK fields. */
    public static List<Class<?>> usersOfJdkFields() {
        return List.of(Carrier.class, RealThread.class, ThreadInternals.class, CurrentThread.class, WorkerThread.class,
                WorkerThread.Plain.class, WorkerThread.OfCommonPool.class, Fibers.class);
    }

    /**
     * Begins an execution.
     *
     * @param ofDeferredWork the process that belongs to no node
     */
    public void begin(AbstractProcess ofDeferredWork, Listener observer) {
        background = ofDeferredWork;
        observed = ofDeferredWork;
        listener = observer;
    }

    public World world() {
        return world;
    }

    public DeadlockDetector deadlocks() {
        return deadlocks;
    }

    /** Returns a live view of the threads that are waiting or preempted, in the order in which they were suspended. */
    public List<SimulatedThread> suspended() {
        return suspendedView;
    }

    /** Returns the suspended thread that holds an object's monitor, or null. */
    public SimulatedThread holderOf(Object lock) {
        return locks.holder(lock);
    }

    /** Returns true while a thread is preempted. */
    public boolean isPreempted() {
        return preempted > 0;
    }

    /** Records that several actors, tasks or threads may share memory from now on, so that preemption can matter. */
    public void becomesConcurrent() {
        listener.becomesConcurrent();
    }

    /** Called before a node's thread starts or resumes. */
    void beginRunning(AbstractProcess process) {
        observed = process;
        listener.beginsRunning();
    }

    /** Runs work in the background process before the current step ends. */
    public void defer(Runnable work) {
        backlog.add(work);
    }

    /** Runs all deferred work. Returns false if there is none. */
    public boolean runDeferred() {
        boolean any = false;
        while (runNextDeferred()) {
            any = true;
        }
        return any;
    }

    /** Runs one piece of deferred work. Returns false if there is none. */
    boolean runNextDeferred() {
        Runnable work = backlog.poll();
        if (work == null) {
            return false;
        }
        background.run(null, work);
        return true;
    }

    public void discardDeferred() {
        backlog.clear();
    }

    /** Runs code that inspects the simulation without affecting it; see {@link Carrier}. */
    public <T> T observe(Supplier<T> code) {
        Thread thread = Thread.currentThread();
        Carrier known = Carrier.of(thread);
        Carrier carrier = known == null ? Carrier.add(thread, this) : known;
        // Observers run on whichever thread is idle, so all these threads must have the same identity hash.
        ObjectHeader.assignHash(thread, 1);
        ThreadRuntime outerRuntime = carrier.runtime;
        SimulatedThread outer = carrier.running;
        ClassLoader outerLoader = thread.getContextClassLoader();
        ClassLoader observedLoader = outer != null && outerRuntime == this ? outer.process.loader : loader;
        carrier.runtime = this;
        carrier.running = null;
        // Libraries find their configuration and services through the context class loader.
        thread.setContextClassLoader(observedLoader);
        try {
            return StackBottom.ofObserver(code);
        } finally {
            thread.setContextClassLoader(outerLoader);
            carrier.runtime = outerRuntime;
            carrier.running = outer;
            if (known == null) {
                Carrier.remove(carrier);
            }
        }
    }

    /** Returns the pools' jobs and the shutdown hooks that wait without a timeout. */
    public List<BlockedJob> blockedJobs() {
        return suspended.stream().filter(SimulatedThread::waitsForever)
                .filter(thread -> thread.pool != null || thread.process.isShutdownHook(thread.thread))
                .filter(thread -> thread.owner() != null && thread.owner().node() != null)
                .map(SimulatedThread::asBlockedJob).toList();
    }

    /** Terminates the suspended threads of processes. Their {@code catch} and {@code finally} blocks do not run. */
    public void abandon(Predicate<AbstractProcess> dead) {
        for (SimulatedThread next = nextToEnd(dead); next != null; next = nextToEnd(dead)) {
            next.abandon();
        }
    }

    /**
     * Returns a suspended thread that should terminate and can do so now, or null. A thread in {@code wait} cannot
     * terminate while another thread holds its lock.
     */
    private SimulatedThread nextToEnd(Predicate<AbstractProcess> dead) {
        for (int i = 0; i < suspended.size(); i++) {
            SimulatedThread thread = suspended.get(i);
            if (!dead.test(thread.process)) {
                continue;
            }
            boolean needsHeldLock = thread.inWait && locks.holder(thread.lock) != null;
            if (!needsHeldLock) {
                return thread;
            }
        }
        return null;
    }

    /**
     * Makes a choice that a JVM leaves unspecified. The result is 0 in a test's default schedule, and in half of all
     * other executions, because that is the choice that a real JVM usually makes.
     *
     * @param occasion a number that distinguishes the choices within an execution
     */
    int choose(int choices, long occasion) {
        long seed = world.seed();
        boolean isDefaultSchedule = seed == 0;
        boolean choosesAsUsual = isDefaultSchedule || Mix64.mix(seed) < 0;
        return choosesAsUsual ? 0 : Math.floorMod(Mix64.mix(seed, occasion), choices);
    }
}

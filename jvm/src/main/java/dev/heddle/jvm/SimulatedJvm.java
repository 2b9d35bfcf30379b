package dev.heddle.jvm;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.call.CallStack;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.PrintedText;
import dev.heddle.harness.world.thread.ExecutionThreads;
import dev.heddle.jvm.net.TcpNetwork;
import dev.heddle.jvm.race.RaceReports;
import dev.heddle.jvm.rewriting.JdkRewriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The simulated JVM, which holds the processes and threads of all nodes. Only one thread runs at any time. */
public final class SimulatedJvm {
    final World world;
    final Port port;
    final ClassLoader loader;
    final IntrinsicLocks locks = new IntrinsicLocks();
    final DeadlockDetector deadlocks = new DeadlockDetector(this);
    final SharedAccesses accesses;
    final DirectMemory.Orphaned orphanedMemory = new DirectMemory.Orphaned();
    /** The threads that are waiting or preempted, in the order in which they were suspended. */
    final List<SimulatedThread> suspended = new ArrayList<>();
    /** The process whose clock and static fields the scenario's functions see. */
    SimulatedProcess observed;
    /** The number of currently preempted threads. */
    int preempted;
    /** The offset of all wall clocks from the engine's clock. */
    long dateOffsetNanos;

    private boolean sharesDatabase;
    private Object attachment;
    private final RaceReports races;

    final List<SimulatedProcess> processes = new ArrayList<>();
    private final SimulatedProcess[] latest;
    private final SimulatedProcess background;

    /** The nodes' machines, followed by the background process's machine. */
    private final List<SimulatedMachine> machines = new ArrayList<>();
    private final TcpNetwork tcp;
    private final Deque<Runnable> backlog = new ArrayDeque<>();

    /**
     * Creates a simulated JVM.
     *
     * @param loader the default class loader for processes
     * @param statics the static state until {@link #reset} is called
     */
    public SimulatedJvm(World world, ClassLoader loader, StaticState statics) {
        JdkRewriter.requireInstalled();
        this.world = world;
        this.loader = loader;
        port = world.port();
        latest = new SimulatedProcess[world.size()];
        world.nodes().forEach(node -> machines.add(new SimulatedMachine(this, node)));
        machines.add(new SimulatedMachine(this, null));
        tcp = new TcpNetwork(port, world.nodes());
        port.impairments().connect(tcp);
        accesses = new SharedAccesses(this);
        races = new RaceReports(port, loader);
        background = new SimulatedProcess(this, null, statics);
        observed = background;
        beginAt(StartDate.DEFAULT);
        PrintedText.capture();
        port.log().source(SimulatedThread::currentOwner);
        // Most steps in a cluster are internal to Akka, and walking their stacks would take seconds.
        port.log().notes().locateBy(
                () -> world.cluster().ranApplication() || accesses.notes.hasAny() ? site() : Note.Site.NONE,
                Frames::siteOfLiteral,
                thrown -> Frames.originOf(thrown,
                        Objects.requireNonNullElse(SimulatedProcess.current(), background)::isApplication));
        port.log().notes().recognizeLibrariesBy(() -> Optional.ofNullable(SimulatedProcess.current())
                .flatMap(process -> Frames.libraryMethod(process::isApplication)).isPresent());
        port.calls().locateBy(SimulatedJvm::captureStack);
    }

    private static Supplier<CallStack> captureStack() {
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner == null || owner.isInBlackBox()) {
            return () -> CallStack.EMPTY;
        }
        return Frames.capture(SimulatedProcess.current()::isApplication);
    }

    private static Note.Site site() {
        Endpoint owner = SimulatedThread.currentOwner();
        boolean inApplication = owner != null && !owner.isInBlackBox();
        return inApplication ? Frames.site(SimulatedProcess.current()::isApplication) : Note.Site.NONE;
    }

    /** Runs the code that defines a scenario. It sees the clock as it is at the start of an execution. */
    public static <T> T define(StaticState statics, ClassLoader loader, Supplier<T> code) {
        World none = new World(new WorldOptions(List.of("setup"), NetworkKind.FIFO, Timing.SIMULATED, Duration.ZERO));
        return new SimulatedJvm(none, loader, statics).observe(code);
    }

    /** Runs code, such as a class loader's, as if the calling thread were outside any simulation. */
    public static <T> T outside(Supplier<T> code) {
        Carrier carrier = JdkRewriter.isInstalled() ? Carrier.current() : null;
        return carrier == null ? code.get() : carrier.outside(code);
    }

    /** Blocks a call if the calling thread is in a simulation. */
    public static void requireOutside(String what, String remedy) {
        if (JdkRewriter.isInstalled() && Carrier.current() != null) {
            throw Carrier.refusal(what, remedy);
        }
    }

    /** Runs a {@code Runnable} {@link #outside} of any simulation. */
    public static void runOutside(Runnable code) {
        outside(() -> {
            code.run();
            return null;
        });
    }

    /** Runs application code, such as {@code toString}, without affecting the execution. */
    public static <T> T withoutEffect(Supplier<T> code) {
        Carrier carrier = Carrier.current();
        return carrier == null ? code.get() : carrier.jvm.observe(code);
    }

    /** Returns the classes in this package whose initializers look up JDK fields. */
    public static List<Class<?>> usersOfJdkFields() {
        return List.of(Carrier.class, RealThread.class);
    }

    /** Sets the wall-clock time at which an execution starts, unless the world's options specify one. */
    public void beginAt(StartDate preferred) {
        dateOffsetNanos =
                ChronoUnit.NANOS.between(Instant.EPOCH, world.beginsAt(preferred).instant()) - World.EPOCH_NANOS;
    }

    /** Returns the loader of the classpath under test. */
    public ClassLoader loader() {
        return loader;
    }

    public Port port() {
        return port;
    }

    /** Returns a node's machine, or the background process's machine if the node is null. */
    SimulatedMachine machine(Node node) {
        return machines.get(node == null ? machines.size() - 1 : node.index());
    }

    public TcpNetwork tcp() {
        return tcp;
    }

    /**
     * Lets all processes share the static fields of the {@link SpecialCase#EMBEDDED_DATABASE}. The fields survive
     * crashes, and are reset for each execution. A JDBC driver is excluded, because it registers with each process.
     */
    public void shareDatabase() {
        sharesDatabase = true;
    }

    /** Returns the static state that holds the fields of a class for a process. */
    StaticState staticsOf(Class<?> type, SimulatedProcess process) {
        boolean isShared = sharesDatabase && ClassStatics.of(type).isOfDatabase;
        return isShared ? background.statics : process.statics;
    }

    /** Starts a process for the current incarnation of a node. */
    public SimulatedProcess start(Node node, StaticState statics) {
        SimulatedProcess process = new SimulatedProcess(this, node, statics);
        processes.add(process);
        latest[node.index()] = process;
        return process;
    }

    /**
     * Returns the process for work that belongs to no node. Its code is never suspended: if it waits, only the
     * {@linkplain #defer deferred} work runs.
     */
    public SimulatedProcess background() {
        return background;
    }

    /** Runs work in the {@link #background} process before the current step ends. */
    public void defer(Runnable work) {
        backlog.add(work);
    }

    /** Reports an error in the scenario. The error ends the run as soon as the running code waits or returns. */
    public void fail(HookError error) {
        defer(() -> {
            throw error;
        });
    }

    /**
     * Ends the run with an error after the current step. Waiting code cannot catch this error, unlike one passed to
     * {@link #fail}.
     */
    public void failAfterStep(Error error) {
        world.threads().fail(error);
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

    /** Runs all deferred work. Returns false if there is none. */
    public boolean runDeferred() {
        boolean any = false;
        while (runNextDeferred()) {
            any = true;
        }
        return any;
    }

    /** Runs code that inspects the simulation without affecting it; see {@link Carrier}. */
    public <T> T observe(Supplier<T> code) {
        Thread thread = Thread.currentThread();
        Carrier known = Carrier.of(thread);
        Carrier carrier = known == null ? Carrier.add(thread, this) : known;
        // Workers borrow whichever thread is idle, so all these threads must have the same identity hash.
        IdentityHashes.assign(thread, 1);
        SimulatedJvm outerJvm = carrier.jvm;
        SimulatedThread outer = carrier.running;
        ClassLoader outerLoader = thread.getContextClassLoader();
        ClassLoader observedLoader = outer != null && outerJvm == this ? outer.process.loader : loader;
        carrier.jvm = this;
        carrier.running = null;
        // Libraries find their configuration and services through the context class loader.
        thread.setContextClassLoader(observedLoader);
        try {
            return code.get();
        } finally {
            thread.setContextClassLoader(outerLoader);
            carrier.jvm = outerJvm;
            carrier.running = outer;
            if (known == null) {
                Carrier.remove(carrier);
            }
        }
    }

    /** Like {@link #observe}, for code without a result. */
    public void runObserving(Runnable code) {
        observe(() -> {
            code.run();
            return null;
        });
    }

    /**
     * Runs engine or property code with access to a node's files.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public static <T> T withFilesOf(String name, Callable<T> code) throws Exception {
        Carrier carrier = Carrier.current();
        Node node = carrier.jvm.world.node(name);
        if (node == null) {
            throw new IllegalArgumentException("unknown node '" + name + "'");
        }
        SimulatedProcess before = carrier.visited;
        SimulatedProcess visitor = new SimulatedProcess(carrier.jvm, node, carrier.process().statics);
        carrier.visited = visitor;
        try {
            return code.call();
        } finally {
            carrier.visited = before;
            visitor.releaseResources();
        }
    }

    /** Returns the source line or the name of a {@link Pool} job or a shutdown hook that waits without a timeout. */
    public Optional<String> stuckHandler() {
        return suspended.stream().filter(SimulatedThread::waitsForever).filter(
                thread -> thread.pool != null || thread.process.shutdownHooks().contains(thread.carrier.thread))
                .findFirst().map(Frames::lineOfWait);
    }

    /** Returns true while a thread is preempted. */
    public boolean isPreempted() {
        return preempted > 0;
    }

    public RaceReports races() {
        return races;
    }

    /** Releases the application objects that only the race detector still references. */
    public void forgetAccesses() {
        accesses.nearMisses.clear();
        world.preemptions().forgetObjects();
        runOutside(accesses.notes::clear);
        accesses.libraryNotes.clear();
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

    /** Records that several actors, tasks or threads may share memory from now on, so that preemption can matter. */
    public void becomesConcurrent() {
        accesses.becomeConcurrent();
    }

    /**
     * Runs the engine's loop, and then checks that every JDK class that needed rewriting was rewritten.
     *
     * @throws IllegalStateException if a class could not be rewritten, so that the execution has no valid result
     */
    public void runEngine(Runnable loop) {
        runObserving(loop);
        // Only the first thread of an execution can pass an exception to the caller.
        if (!Thread.currentThread().getName().equals(ExecutionThreads.NAME)) {
            JdkRewriter.requireInstalled();
        }
    }

    /** Terminates all threads of a node that is down. Their {@code catch} and {@code finally} blocks do not run. */
    public void abandon(Node node) {
        abandon(process -> process.node() == node);
        machine(node).crashed();
    }

    void abandon(Predicate<SimulatedProcess> dead) {
        for (SimulatedThread next = nextToEnd(dead); next != null; next = nextToEnd(dead)) {
            next.abandon();
        }
        for (SimulatedProcess process : processes) {
            if (dead.test(process)) {
                process.end();
                orphanedMemory.add(process.directMemory);
            }
        }
        processes.removeIf(dead);
    }

    /**
     * Returns a suspended thread that should terminate and can do so now, or null. A thread in {@code wait} cannot
     * terminate while another thread holds its lock.
     */
    private SimulatedThread nextToEnd(Predicate<SimulatedProcess> dead) {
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
     * Clears the state of the previous execution. All its threads must have terminated.
     *
     * @param statics the static state of the {@link #background} process from now on
     */
    public void reset(StaticState statics) {
        backlog.clear();
        orphanedMemory.clear();
        tcp.reset();
        background.releaseResources();
        machines.forEach(SimulatedMachine::reset);
        accesses.reset();
        races.reset();
        background.statics = statics;
        observed = background;
    }

    /** Returns a node's most recently started process. */
    public SimulatedProcess process(Node node) {
        return latest[node.index()];
    }

    /** Returns the object that the system under test has attached, or null. */
    public Object attachment() {
        return attachment;
    }

    public void attach(Object value) {
        attachment = value;
    }
}

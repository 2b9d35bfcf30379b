package dev.heddle.jvm.process;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.support.library.SpecialCase;
import dev.heddle.harness.world.BlockedJob;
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
import dev.heddle.jvm.heap.Heap;
import dev.heddle.jvm.memory.SharedAccesses;
import dev.heddle.jvm.net.TcpNetwork;
import dev.heddle.jvm.race.RaceReports;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.stack.ApplicationFrames;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadRuntime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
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
    private final ThreadRuntime runtime;
    private final ClassLoader loader;
    private final SharedAccesses accesses;
    final DirectMemory.Orphaned orphanedMemory = new DirectMemory.Orphaned();
    /** The offset of all wall clocks from the engine's clock. */
    long dateOffsetNanos;

    private boolean sharesDatabase;
    private boolean sharesMachine;
    private Object attachment;
    private final RaceReports races;

    final List<SimulatedProcess> processes = new ArrayList<>();
    private final SimulatedProcess[] latest;
    private final SimulatedProcess background;

    /** The nodes' machines, followed by the background process's machine. */
    private final List<SimulatedMachine> machines = new ArrayList<>();
    private final TcpNetwork tcp;
    private final Heap heap = new Heap(this::runningProcess);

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
        runtime = new ThreadRuntime(world, loader);
        latest = new SimulatedProcess[world.size()];
        world.nodes().forEach(node -> machines.add(new SimulatedMachine(this, node)));
        machines.add(new SimulatedMachine(this, null));
        tcp = new TcpNetwork(port, world.nodes());
        port.impairments().connect(tcp);
        races = new RaceReports(port, loader);
        accesses = new SharedAccesses(runtime, races);
        background = new SimulatedProcess(this, null, statics);
        runtime.begin(background, accesses);
        beginAt(StartDate.DEFAULT);
        PrintedText.capture();
        port.log().source(SimulatedThread::currentOwner);
        // Most steps in a cluster are internal to Akka, and walking their stacks would take seconds.
        port.log().notes().locateBy(
                () -> world.cluster().ranApplication() || accesses.hasNotes() ? site() : Note.Site.NONE,
                text -> currentFrames().siteOfLiteral(text), thrown -> currentFrames().originOf(thrown));
        port.log().notes().recognizeLibrariesBy(() -> Optional.ofNullable(SimulatedProcess.current())
                .flatMap(process -> process.frames().libraryMethod()).isPresent(),
                () -> currentFrames().libraryCalls());
        port.calls().locateBy(SimulatedJvm::captureStack);
        port.log().heap(heap);
    }

    private Optional<AbstractProcess> runningProcess(String node) {
        return Optional.ofNullable(world.node(node)).<AbstractProcess>map(this::process)
                .filter(AbstractProcess::isAlive);
    }

    private ApplicationFrames currentFrames() {
        return Objects.requireNonNullElse(SimulatedProcess.current(), background).frames();
    }

    private static Supplier<CallStack> captureStack() {
        Endpoint owner = SimulatedThread.currentOwner();
        if (owner == null || owner.isInBlackBox()) {
            return () -> CallStack.EMPTY;
        }
        return SimulatedProcess.current().frames().capture();
    }

    private static Note.Site site() {
        Endpoint owner = SimulatedThread.currentOwner();
        boolean inApplication = owner != null && !owner.isInBlackBox();
        return inApplication ? SimulatedProcess.current().frames().site() : Note.Site.NONE;
    }

    /** Runs the code that defines a scenario. It sees the clock as it is at the start of an execution. */
    public static <T> T define(StaticState statics, ClassLoader loader, Supplier<T> code) {
        World none = new World(new WorldOptions(List.of("setup"), NetworkKind.FIFO, Timing.SIMULATED, Duration.ZERO));
        return new SimulatedJvm(none, loader, statics).observe(code);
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

    public World world() {
        return world;
    }

    public Port port() {
        return port;
    }

    /** Returns a node's machine, or the background process's machine if the node is null. */
    SimulatedMachine machine(Node node) {
        if (node == null) {
            return machines.getLast();
        }
        return machines.get(sharesMachine ? 0 : node.index());
    }

    /** Runs all nodes on the machine of the first, so that they have the same files and clocks. */
    public void shareMachine() {
        sharesMachine = true;
    }

    public Heap heap() {
        return heap;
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

    boolean sharesDatabase() {
        return sharesDatabase;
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
        runtime.defer(work);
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

    /** Runs all deferred work. Returns false if there is none. */
    public boolean runDeferred() {
        return runtime.runDeferred();
    }

    /** Runs code that inspects the simulation without affecting it; see {@link Carrier}. */
    public <T> T observe(Supplier<T> code) {
        return runtime.observe(code);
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
        SimulatedProcess caller = SimulatedProcess.of(carrier);
        Node node = caller.jvm().world.node(name);
        if (node == null) {
            throw new IllegalArgumentException("unknown node '" + name + "'");
        }
        SimulatedProcess visitor = new SimulatedProcess(caller.jvm(), node, caller.statics);
        try {
            return carrier.withFilesOf(visitor, code);
        } finally {
            visitor.releaseResources();
        }
    }

    /** Returns the pools' jobs and the shutdown hooks that wait without a timeout. */
    public List<BlockedJob> blockedJobs() {
        return runtime.blockedJobs();
    }

    /** Returns true while a thread is preempted. */
    public boolean isPreempted() {
        return runtime.isPreempted();
    }

    public ThreadRuntime runtime() {
        return runtime;
    }

    public SharedAccesses accesses() {
        return accesses;
    }

    public RaceReports races() {
        return races;
    }

    /** Records that several actors, tasks or threads may share memory from now on, so that preemption can matter. */
    public void becomesConcurrent() {
        runtime.becomesConcurrent();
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
        if (!sharesMachine) {
            machine(node).crashed();
        }
    }

    void abandon(Predicate<AbstractProcess> dead) {
        runtime.abandon(dead);
        for (SimulatedProcess process : processes) {
            if (dead.test(process)) {
                process.end();
                orphanedMemory.add(process.directMemory);
            }
        }
        processes.removeIf(dead);
    }

    /**
     * Clears the state of the previous execution. All its threads must have terminated.
     *
     * @param statics the static state of the {@link #background} process from now on
     */
    public void reset(StaticState statics) {
        runtime.discardDeferred();
        orphanedMemory.clear();
        tcp.reset();
        background.releaseResources();
        machines.forEach(SimulatedMachine::reset);
        accesses.reset();
        races.reset();
        heap.reset();
        background.statics = statics;
        runtime.begin(background, accesses);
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

package dev.heddle.jvm.process;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.statics.StaticStateOwner;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One incarnation of a node, a {@linkplain #startContainer container}, or the
 * {@linkplain SimulatedJvm#background background} process, with its files, static state and environment.
 */
public final class SimulatedProcess extends AbstractProcess implements StaticStateOwner {
    private final SimulatedJvm jvm;
    final DirectMemory directMemory = new DirectMemory();
    private final List<Runnable> resources = new ArrayList<>();
    private final List<Runnable> onKill = new ArrayList<>();
    StaticState statics;
    /** The environment variables, or null if they are those of Heddle's own process. */
    private Map<String, String> environment;
    private final Deque<Map<String, String>> stubbedEnvironments = new ArrayDeque<>();
    private final FailedFutures futures = new FailedFutures();
    private ExitHandler onExit;
    private Consumer<Throwable> onCatch;
    private Consumer<UncontrolledBehavior> onDenial = denial -> {};
    private final Map<Object, Object> singletons = new HashMap<>();
    private Object attachment;

    /** The files of a container, or null. */
    private SimulatedMachine containerMachine;
    private final long startNanos;
    private long ticks;

    /** A handler for the application's requests to exit its JVM. */
    public interface ExitHandler {
        /** @param orderly true for {@link System#exit}, false for {@link Runtime#halt}, which runs no shutdown hooks */
        void exits(int status, boolean orderly);
    }

    SimulatedProcess(SimulatedJvm jvm, Node node, StaticState statics) {
        this(jvm, node, statics, null);
    }

    private SimulatedProcess(SimulatedJvm jvm, Node node, StaticState statics, String containerName) {
        super(jvm.runtime(), node, containerName);
        this.jvm = jvm;
        this.statics = statics;
        startNanos = jvm.machine(node).monotonicNanos();
    }

    /** Returns the process that the calling thread runs or observes, or null outside of a simulation. */
    public static SimulatedProcess current() {
        Carrier carrier = Carrier.current();
        return carrier == null ? null : of(carrier);
    }

    /** Returns the process that a real thread runs or observes. */
    public static SimulatedProcess of(Carrier carrier) {
        return (SimulatedProcess) carrier.process();
    }

    /** Returns the process that a thread belongs to. */
    public static SimulatedProcess of(SimulatedThread thread) {
        return (SimulatedProcess) thread.process();
    }

    /** Returns the {@linkplain Carrier#fileOwner process whose files} the calling thread uses in a simulation. */
    public static SimulatedProcess fileOwner() {
        return (SimulatedProcess) Carrier.current().fileOwner();
    }

    public SimulatedJvm jvm() {
        return jvm;
    }

    /**
     * Starts another process on this node, with its own files. It is treated as a server: it is neither preempted
     * nor checked for leaks. It ends with the node, or through {@link #kill}.
     *
     * @param name a name that is unique on the node
     */
    public SimulatedProcess startContainer(String name) {
        Carrier.current().dependsOnProcess();
        long seed = jvm.port.random().nextLong();
        StaticState fresh = new StaticState().restarted(() -> seed, false);
        SimulatedProcess container = new SimulatedProcess(jvm, node(), fresh, name);
        container.containerMachine = new SimulatedMachine(jvm, node());
        container.environment = Map.of("HOSTNAME", name);
        container.onRefusal(refusalHandler());
        jvm.processes.add(container);
        jvm.port.remark(new Remark(Remark.Topic.CONTAINER, name));
        return container;
    }

    /** Kills a container immediately. Must be called by the engine, not by a simulated thread. */
    public void kill() {
        markAsEnded();
        jvm.abandon(process -> process == this);
        onKill.forEach(Runnable::run);
    }

    /**
     * Registers an action that {@link #kill} runs to release resources that would otherwise last until the node
     * crashes.
     */
    public void onKill(Runnable action) {
        onKill.add(action);
    }

    /** Returns the adapter's object for this process, or null. */
    public Object attachment() {
        return attachment;
    }

    public void attach(Object value) {
        attachment = value;
    }

    /**
     * Gives the process its own host name and environment.
     *
     * @param variables the environment variables that are added to those of Heddle's own process
     */
    public void runsAlone(Map<String, String> variables) {
        Map<String, String> all = new TreeMap<>(Unsimulated.<Map<String, String>>call(System::getenv));
        all.put("HOSTNAME", node().name());
        all.putAll(variables);
        environment = Collections.unmodifiableMap(all);
    }

    public SimulatedMachine machine() {
        return isContainer() ? containerMachine : jvm.machine(node());
    }

    public ShutdownHooks shutdownHooks() {
        return singleton(ShutdownHooks.class, ShutdownHooks::new);
    }

    @Override
    protected boolean isShutdownHook(Thread thread) {
        return shutdownHooks().contains(thread);
    }

    /** Returns the environment variables, or null unless the process {@link #runsAlone}. */
    public Map<String, String> environment() {
        if (stubbedEnvironments.isEmpty()) {
            return environment;
        }
        Map<String, String> variables = new TreeMap<>(stubbedEnvironments.element());
        variables.values().removeIf(Objects::isNull);
        return Collections.unmodifiableMap(variables);
    }

    /**
     * Returns the modifiable stack of maps that tests use to replace the environment. A null value unsets the variable.
     */
    public Deque<Map<String, String>> stubbedEnvironments() {
        return stubbedEnvironments;
    }

    @Override
    public StaticState statics() {
        return statics;
    }

    @Override
    public StaticState databaseStatics() {
        return jvm.sharesDatabase() ? jvm.background().statics : null;
    }

    public FailedFutures futures() {
        return futures;
    }

    /** Releases a resource when the process ends. The background process ends with each execution. */
    public void releaseAtEnd(Runnable release) {
        resources.add(release);
    }

    /** Passes a request to exit the JVM to the {@linkplain #onExit handler}. Returns false if there is none. */
    public boolean exits(int status, boolean orderly) {
        if (onExit == null) {
            return false;
        }
        try {
            onExit.exits(status, orderly);
        } catch (HookError failedStart) {
            // The application could catch this error and keep running after exiting.
            jvm.world.threads().fail(failedStart);
        }
        return true;
    }

    /**
     * Returns true if other processes may still appear. Returns false for the only process of a test, which is
     * recognized by its {@linkplain #onRefusal blocked-call handler}.
     */
    public boolean hasPeers() {
        return environment != null && (refusalHandler() == null || jvm.world.size() > 1);
    }

    /**
     * Makes {@link System#exit} pass its status to a handler and terminate the calling code. Without a handler, the
     * call is blocked.
     */
    public void onExit(ExitHandler handler) {
        onExit = handler;
    }

    /** Reports each call that has been {@linkplain Denials#deny blocked}. */
    public void onDenial(Consumer<UncontrolledBehavior> listener) {
        onDenial = listener;
    }

    /** Returns an action that reports the current call as {@linkplain Denials#deny blocked}, at a later time. */
    public Runnable prepareDenial(String action, String remedy) {
        UncontrolledBehavior denial = UncontrolledBehavior.by(node().name(), action + Frames.caller(), remedy, false);
        return () -> denied(denial);
    }

    void denied(UncontrolledBehavior denial) {
        jvm.port.refused(denial);
        onDenial.accept(denial);
    }

    /**
     * Reports each exception that reaches a {@code finally} block, or a {@code catch} block for all exceptions.
     *
     * @param listener null to stop reporting
     */
    public void onCatch(Consumer<Throwable> listener) {
        onCatch = listener;
    }

    /** Passes an exception to the {@linkplain #onCatch listener}. */
    public void recordCatch(Throwable thrown) {
        if (onCatch != null) {
            onCatch.accept(thrown);
        }
    }

    /**
     * Runs the main method on its own thread, which other threads can join. Reports any exception to the engine,
     * even if the application has a handler. Must be the last action of a step.
     */
    public void startMain(Runnable code) {
        threads().startMain(code, statics.seed());
    }

    /** Returns the process's singleton for a key, and creates it on first use. */
    @SuppressWarnings("unchecked")
    public <T> T singleton(Object key, Supplier<T> factory) {
        T known = (T) singletons.get(key);
        if (known == null) {
            known = factory.get();
            singletons.put(key, known);
        }
        return known;
    }

    /** Returns the simulated time since the process started, or 0 for the background process. */
    public long uptimeNanos() {
        return node() == null ? 0 : machine().monotonicNanos() - startNanos;
    }

    /** Adds one nanosecond to the monotonic clock, so that two readings by the application differ. */
    public void tick() {
        ticks++;
    }

    /** Returns the value of {@link System#nanoTime}. */
    public long monotonicNanos() {
        return node() == null ? jvm.port.nowNanos() : machine().monotonicNanos() + ticks;
    }

    void end() {
        markAsEnded();
        discardThreads();
        releaseResources();
        if (isContainer()) {
            containerMachine.reset();
        }
    }

    void releaseResources() {
        resources.forEach(Runnable::run);
        resources.clear();
    }
}

package dev.heddle.jvm.thread;

import dev.heddle.harness.support.library.ApplicationCode;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.delivery.ComputingCost;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeClock;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.rewriting.Scope;
import dev.heddle.jvm.stack.ApplicationFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A process as its threads see it: one incarnation of a node, a container on that node, or the background process,
 * which belongs to no node. The subclass adds what threads do not need, such as files and static state.
 */
public abstract class AbstractProcess {
    final ThreadRuntime runtime;
    final ApplicationThreads threads;
    /** The suspended threads that may be busy-waiting, and have already observed all writes by other threads. */
    final List<Spinning> probing = new ArrayList<>();
    LeftoverWork leftovers = new LeftoverWork();
    ClassLoader loader;
    Consumer<UncontrolledBehavior> onRefusal;

    /** The name of a container, or null. */
    private final String containerName;
    private final ApplicationFrames frames =
            new ApplicationFrames(this::isApplication, Unsimulated::call, Carrier::withoutEffect);
    /** The listener in the form that {@link Unsimulated#call} takes. Linking a lambda is a variation itself. */
    private Optional<Supplier<?>> onVariation = Optional.empty();
    private final Node node;
    private final int incarnation;
    /** The workers that the operating system has started, for the sake of a debugger. */
    final List<WorkerThread> startedWorkers = new ArrayList<>();
    private final Workers workers = new Workers(this, "main", null);
    private boolean ended;
    private long draws;

    /**
     * @param node null for the background process
     * @param containerName null unless the process is a container
     */
    // The parts only keep their process, and do not call it until it runs.
    @SuppressWarnings("this-escape")
    protected AbstractProcess(ThreadRuntime runtime, Node node, String containerName) {
        this.runtime = runtime;
        this.node = node;
        this.containerName = containerName;
        threads = new ApplicationThreads(this);
        loader = runtime.loader;
        incarnation = node == null ? 0 : node.incarnation();
    }

    /** Returns true if a thread runs, or will run, when the process shuts down. */
    protected abstract boolean isShutdownHook(Thread thread);

    public ThreadRuntime runtime() {
        return runtime;
    }

    public ApplicationFrames frames() {
        return frames;
    }

    public ApplicationThreads threads() {
        return threads;
    }

    /** Returns the node, or null for the background process. */
    public Node node() {
        return node;
    }

    /** Returns the name of a container, or null for any other process. */
    public String containerName() {
        return containerName;
    }

    public boolean isContainer() {
        return containerName != null;
    }

    /** Returns true for a container that has ended. */
    boolean isKilled() {
        return ended && isContainer();
    }

    /** Returns false once the node has crashed. */
    public boolean isAlive() {
        if (ended) {
            return false;
        }
        return node == null || (node.up() && node.incarnation() == incarnation);
    }

    /** Returns the endpoint for work that runs on the main thread, or does not belong to any actor or thread. */
    public Endpoint endpoint() {
        return isContainer() ? endpoint("main") : node.endpoint();
    }

    /** Returns the endpoint of a thread. */
    Endpoint endpoint(String thread) {
        if (!isContainer()) {
            return runtime.port.endpoint(node, node.name() + "/" + thread);
        }
        Endpoint endpoint = runtime.port.endpoint(node, node.name() + "/" + containerName + "/" + thread);
        endpoint.runsInContainer();
        return endpoint;
    }

    /** Returns the process's system class loader. By default, it is the scenario's. */
    public ClassLoader loader() {
        return loader;
    }

    /** Gives the process its own classpath before any of its code runs. */
    public void loadsFrom(ClassLoader own) {
        loader = own;
    }

    /** Returns true if a class, given its dotted name, belongs to the application or to its scenario. */
    public boolean isApplication(String className) {
        return loader instanceof RewriterOwner own && own.scope(className) == Scope.APPLICATION;
    }

    /** Returns true if an application thread is still running and would keep a JVM from exiting. */
    public boolean hasThreads() {
        return threads.live().anyMatch(threads::outlastsMain);
    }

    /** Records work of this process that takes no simulated time. */
    public void computes(ComputingCost cost, int times) {
        Unsimulated.run(() -> runtime.world.deviations().computes(node, cost, times));
    }

    public void trackLeftovers(LeftoverWork tracker) {
        leftovers = tracker;
        tracker.numberEventsBy(runtime.port::nextSerial);
    }

    /**
     * Records a resource that the running code created and may leak.
     *
     * @param kind the name of this kind of resource, such as {@code threads}
     */
    public void track(String kind, Census.Item item) {
        if (runtime.world.census().isEnabled() && node != null && !node.isServer() && !isContainer()) {
            Throwable created = Unsimulated.call(Throwable::new);
            runtime.world.census().add(node, kind, () -> Unsimulated.call(() -> frames.origin(created)), item);
        }
    }

    /**
     * Passes all uncontrolled behavior to a handler, and lets the process continue: the blocked call throws an
     * ordinary error. Without a handler, a blocked call ends the execution.
     */
    public void onRefusal(Consumer<UncontrolledBehavior> handler) {
        onRefusal = handler;
    }

    /** Reports each use of a clock or of a random value. The listener runs outside of the simulation. */
    public void onVariation(Runnable listener) {
        onVariation = Optional.of(() -> {
            listener.run();
            return null;
        });
    }

    /** Records a new identity hash. Those of a library's objects seldom decide an order that the application sees. */
    public void recordHashOf(String className) {
        if (onVariation.isPresent() && ApplicationCode.contains(className) && isApplication(className)) {
            recordVariation();
        }
    }

    /** Records that the running code uses a value which differs between executions. */
    public void recordVariation() {
        if (onVariation.isPresent()) {
            Unsimulated.call(onVariation.get());
        }
    }

    /**
     * Runs code on the calling thread, as a thread of this process. The code may wait. Reports any exception to the
     * engine.
     *
     * @param owner the actor on whose behalf the code runs; null only in the background process
     */
    public void run(Endpoint owner, Runnable code) {
        reseed();
        workers.run(owner, code);
    }

    /** Runs code like {@link #run}, but returns its result and propagates its exceptions. */
    public <T> T call(Endpoint owner, Supplier<T> code) {
        reseed();
        return workers.call(owner, code);
    }

    /**
     * Resets the background process's random generator. The results of background work outlive the execution, so
     * they must not depend on the work that ran before.
     */
    private void reseed() {
        if (node == null) {
            draws = 0;
        }
    }

    /** Returns 64 random bits that are the same in every execution. Does not advance the node's generator. */
    public long drawAside() {
        return Mix64.mix(++draws);
    }

    /** Runs code that inspects this process without affecting the execution. */
    public <T> T observe(Supplier<T> code) {
        AbstractProcess before = runtime.observed;
        runtime.observed = this;
        try {
            return code.get();
        } finally {
            runtime.observed = before;
        }
    }

    /** Returns the {@linkplain #onRefusal handler} for uncontrolled behavior, or null. */
    protected final Consumer<UncontrolledBehavior> refusalHandler() {
        return onRefusal;
    }

    /** Makes {@link #isAlive} return false, even though the node may be up. */
    protected final void markAsEnded() {
        ended = true;
    }

    /** Discards all threads, none of which may still be suspended. */
    protected final void discardThreads() {
        threads.clear();
        while (!startedWorkers.isEmpty()) {
            startedWorkers.getLast().end();
        }
    }

    /** Returns the reading of the clock that measures sleeps and timeouts. */
    public long clockNanos() {
        return clock().monotonicNanos(runtime.port.nowNanos());
    }

    /** Returns the true time at which the clock will have advanced by the given time. */
    long trueNanosAfter(long nanos) {
        return clock().trueNanos(clockNanos() + nanos);
    }

    private NodeClock clock() {
        return node == null ? NodeClock.EXACT : node.clock();
    }
}

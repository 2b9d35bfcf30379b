package dev.heddle.akka.actor;

import akka.dispatch.Dispatcher;
import akka.dispatch.ExecutorServiceDelegate;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.PinnedDispatcher;
import dev.heddle.jvm.Pool;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.system.reflection.Internals;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The threads of one dispatcher. Each process has its own, even if several nodes share the dispatcher.
 *
 * <p>Akka's usual executors are replaced by a {@link Pool} of the same size. All other executors run their real code.
 * So does the executor of a pinned dispatcher, because its actor may rely on always running on the same thread.
 */
public final class DispatcherThreads {
    private final MessageDispatcher dispatcher;
    private final boolean fullNames;
    private Threads[] byNode = {};
    private ExecutorServiceDelegate configured;
    /** The configuration of the simulated pool, or null if the real executor is used. */
    private Pool.Kind kind;

    private record Threads(SimulatedProcess process, Executor executor) {}

    /** @param fullNames true if thread names start with the actor system's name, which tests may check */
    public DispatcherThreads(MessageDispatcher dispatcher, boolean fullNames) {
        this.fullNames = fullNames;
        this.dispatcher = dispatcher;
    }

    /** Reads the executor that the dispatcher would use. Must not be called before the dispatcher is constructed. */
    private void configure() {
        if (configured == null) {
            configured = ((Dispatcher) dispatcher).executorService();
            kind = SimulatedJvm.outside(this::kind);
        }
    }

    private Pool.Kind kind() {
        String factory = Internals.read(configured, "factory").getClass().getSimpleName();
        if (dispatcher instanceof PinnedDispatcher || !factory.matches("(ForkJoin|ThreadPool)ExecutorServiceFactory")) {
            return null;
        }
        // These executors start no thread before their first task.
        ExecutorService real = configured.executor();
        if (real instanceof ForkJoinPool pool) {
            return new Pool.Kind(name(), pool.getParallelism(), true);
        }
        return real instanceof ThreadPoolExecutor pool && pool.getQueue().remainingCapacity() == Integer.MAX_VALUE
                ? new Pool.Kind(name(), Math.max(1, pool.getCorePoolSize()), false)
                : null;
    }

    /** Returns the thread name prefix. */
    private String name() {
        return fullNames
                ? dispatcher.configurator().prerequisites().settings().name() + "-" + dispatcher.id()
                : dispatcher.id();
    }

    /** Returns the executor of a process that belongs to a node. */
    Executor of(SimulatedProcess process) {
        configure();
        int node = process.node().index();
        byNode = node < byNode.length ? byNode : Arrays.copyOf(byNode, node + 1);
        Threads known = byNode[node];
        if (known == null || known.process != process) {
            known = new Threads(process, kind != null ? new Pool(process, kind) : newExecutor());
            byNode[node] = known;
        }
        return known.executor;
    }

    private Executor newExecutor() {
        return ((ExecutorServiceFactory) Internals.read(configured, "factory")).createExecutorService();
    }

    /** Returns the pool of a process, or null if a real executor is used. */
    public Pool pool(SimulatedProcess process) {
        if (dispatcher instanceof Dispatcher) {
            configure();
        }
        return kind == null ? null : (Pool) of(process);
    }
}

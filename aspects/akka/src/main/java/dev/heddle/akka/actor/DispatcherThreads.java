package dev.heddle.akka.actor;

import akka.dispatch.Dispatcher;
import akka.dispatch.ExecutorServiceDelegate;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.PinnedDispatcher;
import dev.heddle.jvm.pool.Pool;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.jvm.thread.WorkerPool;
import dev.heddle.system.reflection.Internals;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Pattern;

/**
 * The threads of one dispatcher. Each process has its own, even if several nodes share the dispatcher.
 *
 * <p>Akka's usual executors are replaced by a {@link Pool} of the same size. All other executors run their real code.
 * So does the executor of a pinned dispatcher, because its actor may rely on always running on the same thread.
 */
public final class DispatcherThreads {
    /** Matches the factories of the library's own executors. That of virtual threads is an anonymous class. */
    private static final Pattern USUAL_FACTORY = Pattern
            .compile(".*[.$]((ForkJoin|ThreadPool)ExecutorServiceFactory|VirtualThreadExecutorConfigurator\\$.*)");

    private final MessageDispatcher dispatcher;
    private final boolean fullNames;
    private Threads[] byNode = {};

    /** The cached result of {@link #choice()}. */
    private ExecutorChoice choice;

    /** The executor that runs in place of the configured one. */
    private sealed interface ExecutorChoice {}

    private record SimulatedPool(WorkerPool.Kind kind) implements ExecutorChoice {}

    private record RealExecutor(ExecutorServiceDelegate configured) implements ExecutorChoice {
        Executor create() {
            return ((ExecutorServiceFactory) Internals.read(configured, "factory")).createExecutorService();
        }
    }

    private record Threads(SimulatedProcess process, Executor executor) {}

    /** @param fullNames true if thread names start with the actor system's name, which tests may check */
    public DispatcherThreads(MessageDispatcher dispatcher, boolean fullNames) {
        this.fullNames = fullNames;
        this.dispatcher = dispatcher;
    }

    /** Inspects the dispatcher's executor on first use. Must not be called before the dispatcher is constructed. */
    private ExecutorChoice choice() {
        if (choice == null) {
            ExecutorServiceDelegate configured = ((Dispatcher) dispatcher).executorService();
            choice = Unsimulated.call(() -> choose(configured));
        }
        return choice;
    }

    private ExecutorChoice choose(ExecutorServiceDelegate configured) {
        String factory = Internals.read(configured, "factory").getClass().getName();
        if (dispatcher instanceof PinnedDispatcher || !USUAL_FACTORY.matcher(factory).matches()) {
            return new RealExecutor(configured);
        }
        // These executors start no thread before their first task.
        ExecutorService real = configured.executor();
        if (real instanceof ForkJoinPool pool) {
            return simulated(pool.getParallelism(), WorkerPool.Style.FORK_JOIN);
        }
        if (real instanceof ThreadPoolExecutor pool && hasUnboundedQueue(pool)) {
            return simulated(Math.max(1, pool.getCorePoolSize()), WorkerPool.Style.FIXED);
        }
        if (real.getClass().getSimpleName().equals("VirtualizedExecutorService")) {
            return simulated(Integer.MAX_VALUE, WorkerPool.Style.VIRTUAL);
        }
        return new RealExecutor(configured);
    }

    private ExecutorChoice simulated(int size, WorkerPool.Style style) {
        return new SimulatedPool(new WorkerPool.Kind(name(), size, style));
    }

    /** Returns true if a pool never rejects a task, and so never grows beyond its core size. */
    private static boolean hasUnboundedQueue(ThreadPoolExecutor pool) {
        return pool.getQueue().remainingCapacity() == Integer.MAX_VALUE;
    }

    /** Returns true if a simulated pool stands for a fork-join pool. */
    boolean isForkJoin() {
        return choice() instanceof SimulatedPool simulated && simulated.kind.style() == WorkerPool.Style.FORK_JOIN;
    }

    /** Returns the thread name prefix. */
    private String name() {
        return fullNames
                ? dispatcher.configurator().prerequisites().settings().name() + "-" + dispatcher.id()
                : dispatcher.id();
    }

    /** Returns the executor of a process that belongs to a node. */
    Executor of(SimulatedProcess process) {
        int node = process.node().index();
        if (node >= byNode.length) {
            byNode = Arrays.copyOf(byNode, node + 1);
        }
        Threads known = byNode[node];
        if (known == null || known.process != process) {
            known = new Threads(process, newExecutor(process));
            byNode[node] = known;
        }
        return known.executor;
    }

    /** Shuts down the running process's real executor, whose threads would otherwise keep that process alive. */
    public void shutDown() {
        for (int node = 0; node < byNode.length; node++) {
            Threads known = byNode[node];
            if (known != null && known.process == SimulatedProcess.current()
                    && known.executor instanceof ExecutorService real) {
                // As in Akka, a dispatcher that is used again gets a new executor.
                byNode[node] = null;
                real.shutdown();
            }
        }
    }

    private Executor newExecutor(SimulatedProcess process) {
        if (choice() instanceof SimulatedPool simulated) {
            return new Pool(process, simulated.kind);
        }
        return ((RealExecutor) choice()).create();
    }

    /** Returns the pool of a process, or null if a real executor is used. */
    public Pool pool(SimulatedProcess process) {
        if (!(dispatcher instanceof Dispatcher)) {
            return null;
        }
        return choice() instanceof SimulatedPool ? (Pool) of(process) : null;
    }
}

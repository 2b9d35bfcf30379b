package dev.heddle.jvm.thread;

import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.fiber.ThreadInternals;
import dev.heddle.jvm.rewriting.ObjectHeader;
import dev.heddle.jvm.rewriting.RewriterOwner;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.thread.SimulatedThread.State;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The threads that the application has started in one process. Unlike workers, each has its own stack. */
public final class ApplicationThreads {

    private final AbstractProcess process;
    private final ThreadRuntime runtime;
    private final List<SimulatedThread> started = new ArrayList<>();
    /** The thread started by {@link #startMain}, or null. */
    private SimulatedThread main;
    private int liveCount;
    private int peakCount;
    private Listener listener;
    private Runnable onThreadEnd = () -> {};
    private Thread.UncaughtExceptionHandler defaultHandler;
    /** The stream that the application has set as its standard error, or null. */
    private PrintStream errorStream;

    /** An observer of the application's threads. */
    public interface Listener {
        /** @param origin the top stack frames of the code that started the thread */
        void started(SimulatedThread thread, String origin);

        /** Called when a thread hands a task to a {@code ThreadPoolExecutor}, or to a simulated pool. */
        void submits(SimulatedThread thread, Object task);

        /** Called when the thread of such a pool is about to run a task. */
        void takes(SimulatedThread worker, Object task);

        /** Receives an exception for which the application has no handler. Returns true to hide it from the engine. */
        boolean died(SimulatedThread thread, Throwable thrown);
    }

    ApplicationThreads(AbstractProcess process) {
        this.process = process;
        runtime = process.runtime;
    }

    /** Registers a new thread. The real thread starts only when the engine chooses it. */
    void start(Thread real) {
        // A thread that inherits no thread-locals gets the real system loader, which is Heddle's.
        if (real.getContextClassLoader() == Unsimulated.call(ClassLoader::getSystemClassLoader)) {
            real.setContextClassLoader(process.loader);
        }
        SimulatedThread thread = register(real);
        String label = thread.name().replaceAll("\\s", "_");
        thread.owner(process.endpoint(label));
        runtime.becomesConcurrent();
        if (listener != null) {
            Unsimulated.run(() -> listener.started(thread, Frames.innermostCalls()));
        }
        process.track("threads", new Started(thread));
        runtime.port.ready(new NamedTask.ThreadStart(thread.owner()), thread::resume);
    }

    /**
     * Starts the node's main thread, which takes over the current step.
     *
     * @param hashBits the source of the thread's identity hash
     */
    public void startMain(Runnable code, long hashBits) {
        Thread real = new Thread(null, code, "main", 0, false);
        real.setDaemon(false);
        real.setContextClassLoader(process.loader);
        ObjectHeader.assignHash(real, hashBits);
        main = register(real);
        main.owner(process.endpoint());
        main.resume();
    }

    private SimulatedThread register(Thread real) {
        SimulatedThread thread = new SimulatedThread(process, real);
        thread.interrupted = real.isInterrupted();
        thread.carrier = Carrier.add(real, runtime);
        thread.carrier.runtime = runtime;
        thread.carrier.resident = thread;
        thread.carrier.mounted = thread;
        thread.carrier.running = thread;
        started.add(thread);
        liveCount++;
        peakCount = Math.max(peakCount, liveCount);
        return thread;
    }

    /** Called by a thread just before it terminates. */
    public void exit(SimulatedThread thread) {
        assert liveCount > 0 : "more threads have ended than have started";
        try {
            runExitOfJdk(thread);
            runtime.runDeferred();
        } catch (HookError error) {
            runtime.world.threads().fail(error);
        }
        thread.state = State.ENDED;
        thread.spinning.endRunning();
        liveCount--;
        if (process.isAlive() && outlastsMain(thread)) {
            onThreadEnd.run();
        }
        runtime.locks.notifyWaiters(runtime, thread.thread, true);
        runtime.locks.ended(thread);
        thread.carrier.running = null;
        thread.carrier.runtime = null;
        runtime.world.threads().leave();
    }

    /** Lets the JDK close the thread's scopes and tell its container, whose owner may be waiting for it. */
    private static void runExitOfJdk(SimulatedThread thread) {
        thread.isExiting = true;
        try {
            ThreadInternals.exit(thread.thread);
        } catch (HookError error) {
            throw error;
        } catch (RuntimeException | Error ignored) {
            // The JVM ignores these too. One of them is the crash of the node.
        }
    }

    /** Discards all threads when the process ends. */
    void clear() {
        for (SimulatedThread thread : started) {
            Carrier.remove(thread.carrier);
        }
        started.clear();
    }

    /** Returns the threads that have not ended, in the order in which they started. */
    Stream<SimulatedThread> live() {
        return started.stream().filter(thread -> thread.state != State.ENDED);
    }

    /** Returns the application's own objects for the threads that have not ended. */
    public List<Thread> liveThreads() {
        return live().map(thread -> thread.thread).toList();
    }

    public void listen(Listener observer) {
        listener = observer;
    }

    public Optional<Listener> listener() {
        return Optional.ofNullable(listener);
    }

    /** Sets the code that runs each time a non-daemon application thread terminates. */
    public void onThreadEnd(Runnable action) {
        onThreadEnd = action;
    }

    /** Sets the stream to which uncaught exceptions are printed, in place of the JVM's standard error. */
    public void printsErrorsTo(PrintStream stream) {
        errorStream = stream;
    }

    /** Returns the application's default handler for uncaught exceptions, or null. */
    public Thread.UncaughtExceptionHandler defaultHandler() {
        return defaultHandler;
    }

    public void defaultHandler(Thread.UncaughtExceptionHandler handler) {
        defaultHandler = handler;
    }

    /** Passes an exception to the application's handler. If there is none, reports a node failure. */
    public void dispatchUncaught(SimulatedThread dying, Thread thread, Throwable thrown) {
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        if (handler instanceof ThreadGroup group && !handlesExceptions(group)) {
            handler = defaultHandler;
        }
        try {
            if (handler == null) {
                printUncaught(thread, thrown);
                died(dying, thrown);
            } else if (isMain(dying) || UncaughtErrors.endsSimulation(thrown)) {
                // A handler must not hide these failures from the engine.
                printUncaught(thread, thrown);
                dying.uncaught(thrown);
            } else {
                if (thrown instanceof StackOverflowError) {
                    // No handler can mean to recover from an endless recursion, so it remains a failure.
                    dying.uncaught(thrown);
                }
                handler.uncaughtException(thread, thrown);
            }
        } catch (HookError error) {
            runtime.world.threads().fail(error);
        } catch (ProcessEnded crash) {
            // The node crashed in the handler.
        }
    }

    private void printUncaught(Thread thread, Throwable thrown) {
        if (errorStream != null && !(thrown instanceof VirtualMachineError)) {
            errorStream.print("Exception in thread \"" + thread.getName() + "\" ");
            thrown.printStackTrace(errorStream);
        }
    }

    /** Returns true if the application has overridden the handler of a group or of one of its ancestors. */
    private static boolean handlesExceptions(ThreadGroup group) {
        if (group == null) {
            return false;
        }
        try {
            ClassLoader loader = group.getClass().getMethod("uncaughtException", Thread.class, Throwable.class)
                    .getDeclaringClass().getClassLoader();
            return Unsimulated.call(() -> RewriterOwner.of(loader) != null) || handlesExceptions(group.getParent());
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    /** Reports an exception that has escaped from the code of one of the {@link Workers}. */
    void taskFailed(SimulatedThread worker, Throwable thrown) {
        if (worker.pool != null && defaultHandler == null) {
            died(worker, thrown);
        } else {
            worker.uncaught(thrown);
        }
    }

    /** Reports an exception for which the application has no handler. */
    private void died(SimulatedThread thread, Throwable thrown) {
        if (listener == null || UncaughtErrors.endsSimulation(thrown) || !process.isAlive()) {
            thread.uncaught(thrown);
            return;
        }
        boolean isHidden = listener.died(thread, UnreadableException.unlessReadable(thrown));
        if (!isHidden) {
            thread.uncaught(thrown);
        }
    }

    public boolean isAnyAlive() {
        return liveCount > 0;
    }

    /** Returns the stack of a thread that waits without a timeout, unless it is known to be an idle worker. */
    public Optional<StackTraceElement[]> blockedStack(SimulatedThread thread) {
        if (!thread.waitsForever()) {
            return Optional.empty();
        }
        Thread real = thread.thread;
        StackTraceElement[] stack = thread.stack();
        if (Frames.awaitsWork(stack, real.isDaemon())) {
            return Optional.empty();
        }
        return Optional.of(Frames.own(stack).toArray(StackTraceElement[]::new));
    }

    /** Describes the deadlock that a waiting thread is part of, if any. */
    public Optional<String> deadlock(SimulatedThread thread) {
        return runtime.deadlocks.describe(thread);
    }

    private boolean isMain(SimulatedThread thread) {
        return thread == main;
    }

    /** Returns true if a thread keeps its process alive after the main method has returned. */
    boolean outlastsMain(SimulatedThread thread) {
        return !isMain(thread) && !thread.thread.isDaemon();
    }

    public int startedCount() {
        return started.size();
    }

    /** Returns the largest number of threads that were alive at once. */
    public int peakCount() {
        return peakCount;
    }

    /** A thread viewed as a resource that can leak. All threads of a bounded pool count as one. */
    private final class Started implements Census.Item {
        private final SimulatedThread thread;

        Started(SimulatedThread thread) {
            this.thread = thread;
        }

        @Override
        public boolean exists() {
            if (thread.state == State.ENDED) {
                return false;
            }
            return !isInBoundedPool() || isOldestInPool();
        }

        private boolean isOldestInPool() {
            return live().takeWhile(other -> other != thread)
                    .noneMatch(other -> other.executor.pool() == thread.executor.pool());
        }

        private boolean isInBoundedPool() {
            return thread.executor.pool() != null && thread.executor.pool().getCorePoolSize() > 0;
        }
    }
}

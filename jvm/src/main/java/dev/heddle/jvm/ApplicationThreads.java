package dev.heddle.jvm;

import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.harness.world.Census;
import dev.heddle.harness.world.delivery.NamedTask;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.SimulatedThread.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The threads that the application has started in one process. Unlike {@link Workers}, each has a real thread. */
public final class ApplicationThreads {

    private final SimulatedProcess process;
    private final SimulatedJvm jvm;
    private final List<SimulatedThread> started = new ArrayList<>();
    /** The thread started by {@link #startMain}, or null. */
    private SimulatedThread main;
    private int liveCount;
    private int peakCount;
    private Listener listener;

    /** An observer of the application's threads. */
    public interface Listener {
        /** @param origin the top stack frames of the code that started the thread */
        void started(SimulatedThread thread, String origin);

        /** Receives an exception for which the application has no handler. Returns true to hide it from the engine. */
        boolean died(SimulatedThread thread, Throwable thrown);
    }

    ApplicationThreads(SimulatedProcess process) {
        this.process = process;
        jvm = process.jvm;
    }

    /** Registers a new thread. The real thread starts only when the engine chooses it. */
    void start(Thread real) {
        // From JDK 19 on, a thread that inherits no thread-locals gets the real system loader, which is Heddle's.
        if (real.getContextClassLoader() == SimulatedJvm.outside(ClassLoader::getSystemClassLoader)) {
            real.setContextClassLoader(process.loader);
        }
        SimulatedThread thread = register(real);
        String label = thread.name().replaceAll("\\s", "_");
        thread.owner(process.endpoint(label));
        jvm.becomesConcurrent();
        if (listener != null) {
            SimulatedJvm.runOutside(() -> listener.started(thread, Frames.innermostCalls()));
        }
        process.track("threads", new Started(thread));
        jvm.port.ready(new NamedTask.ThreadStart(thread.owner()), thread::resume);
    }

    /** Starts the node's main thread, which takes over the current step. */
    void startMain(Runnable code) {
        Thread real = new Thread(null, code, "main", 0, false);
        real.setDaemon(false);
        real.setContextClassLoader(process.loader);
        IdentityHashes.assign(real, process.statics.seed());
        main = register(real);
        main.owner(process.endpoint());
        main.resume();
    }

    private SimulatedThread register(Thread real) {
        SimulatedThread thread = new SimulatedThread(process, real.getName());
        thread.interrupted = real.isInterrupted();
        thread.carrier = Carrier.add(real, jvm);
        thread.carrier.jvm = jvm;
        thread.carrier.mounted = thread;
        thread.carrier.running = thread;
        started.add(thread);
        liveCount++;
        peakCount = Math.max(peakCount, liveCount);
        return thread;
    }

    /** Called by a thread just before it terminates. */
    void exit(SimulatedThread thread) {
        assert liveCount > 0 : "more threads have ended than have started";
        try {
            jvm.runDeferred();
        } catch (HookError error) {
            jvm.world.threads().fail(error);
        }
        thread.state = State.ENDED;
        thread.spinning.endRunning();
        liveCount--;
        if (process.isAlive() && outlastsMain(thread)) {
            process.onThreadEnd.run();
        }
        jvm.locks.notifyWaiters(jvm, thread.carrier.thread, true);
        jvm.locks.ended(thread);
        thread.carrier.running = null;
        thread.carrier.jvm = null;
        thread.real.leaveGroup();
        jvm.world.threads().leave();
    }

    /** Discards all threads when the process ends. */
    void clear() {
        for (SimulatedThread thread : started) {
            Carrier.remove(thread.carrier);
            if (thread.state == State.NEW) {
                RealThread.removeUnstarted(thread.carrier.thread);
            }
        }
        started.clear();
    }

    /** Returns the threads that have not ended, in the order in which they started. */
    Stream<SimulatedThread> live() {
        return started.stream().filter(thread -> thread.state != State.ENDED);
    }

    public void listen(Listener observer) {
        listener = observer;
    }

    /** Reports an exception for which the application has no handler. */
    void died(SimulatedThread thread, Throwable thrown) {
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
        Thread real = thread.carrier.thread;
        StackTraceElement[] stack = real.getStackTrace();
        if (Frames.awaitsWork(stack, real.isDaemon())) {
            return Optional.empty();
        }
        return Optional.of(Frames.own(stack).toArray(StackTraceElement[]::new));
    }

    /** Describes the deadlock that a waiting thread is part of, if any. */
    public Optional<String> deadlock(SimulatedThread thread) {
        return jvm.deadlocks.describe(thread);
    }

    boolean isMain(SimulatedThread thread) {
        return thread == main;
    }

    /** Returns true if a thread keeps its process alive after the main method has returned. */
    boolean outlastsMain(SimulatedThread thread) {
        return !isMain(thread) && !thread.carrier.thread.isDaemon();
    }

    int startedCount() {
        return started.size();
    }

    /** Returns the largest number of threads that were alive at once. */
    int peakCount() {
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
            return live().takeWhile(other -> other != thread).noneMatch(other -> other.executor == thread.executor);
        }

        private boolean isInBoundedPool() {
            return thread.executor != null && thread.executor.getCorePoolSize() > 0;
        }
    }
}

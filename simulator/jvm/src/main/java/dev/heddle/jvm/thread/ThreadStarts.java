package dev.heddle.jvm.thread;

import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.thread.ExecutionThreads;
import dev.heddle.jvm.fiber.ThreadInternals;
import java.util.concurrent.ForkJoinWorkerThread;

/** The rules for who may start a thread, and whether it becomes part of the simulation. */
public final class ThreadStarts {
    private ThreadStarts() {}

    /** Does the part of {@link Thread#start} that creates a thread: a simulated one if the caller runs a node. */
    public static void start(Thread thread) {
        Carrier carrier = Carrier.current();
        if (carrier == null || isService(thread)) {
            ThreadInternals.start(thread);
            return;
        }
        if (carrier.running == null && carrier.runsSharedInitializer()) {
            // Such a thread outlives the execution, as its class does.
            ThreadInternals.start(thread);
            return;
        }
        if (SimulatedThread.on(thread) != null) {
            throw new IllegalThreadStateException();
        }
        if (carrier.running == null) {
            startByObserver(carrier);
        } else {
            startInProcess(carrier, thread);
        }
    }

    private static void startByObserver(Carrier carrier) {
        if (carrier.initializer() == null) {
            throw Carrier.refusal("started a thread", "start it from code that runs on a node");
        }
        // Each process that uses the class initializes it again, and starts its own thread.
        carrier.dependsOnProcess();
    }

    private static void startInProcess(Carrier carrier, Thread thread) {
        SimulatedThread starter = carrier.running;
        if (starter.process.node() == null) {
            throw Carrier.refusal(
                    "started a thread that does not belong to any node", "start it in an actor, or use a cluster");
        }
        if (!starter.process.isAlive()) {
            throw new ProcessEnded();
        }
        carrier.dependsOnProcess();
        starter.process.threads.start(thread);
        starter.spinning.countThreadStart();
    }

    /**
     * Returns true for JDK and engine threads, and for threads that run an observer's parallel stream. The JDK HTTP
     * client's thread belongs to its node.
     */
    private static boolean isService(Thread thread) {
        if (thread.getClass().getName().matches("jdk\\.internal\\.(?!net\\.).*")) {
            return true;
        }
        if (SimulatedThread.current() != null) {
            return false;
        }
        return thread instanceof ForkJoinWorkerThread || thread.getName().equals(ExecutionThreads.NAME);
    }
}

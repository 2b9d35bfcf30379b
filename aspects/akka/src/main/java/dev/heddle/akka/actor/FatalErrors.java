package dev.heddle.akka.actor;

import akka.dispatch.MessageDispatcher;
import akka.dispatch.MonitorableThreadFactory;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.UncaughtErrors;
import java.util.concurrent.ThreadFactory;
import scala.util.control.NonFatal;

/**
 * The treatment of errors that Akka does not catch, such as a {@link LinkageError}. They reach the uncaught exception
 * handler of the dispatcher's threads, which terminates the actor system or exits the JVM.
 */
final class FatalErrors {
    private FatalErrors() {}

    /**
     * Reports an error that has escaped from a mailbox or a task, or rethrows it if it is not a fatal error of a node.
     * Akka's handler only cleans up, so the error is a failure in any case.
     *
     * @return the node that has failed
     */
    static Node report(Error error) {
        if (NonFatal.apply(error) || UncaughtErrors.endsSimulation(error)) {
            throw error;
        }
        SimulatedThread thread = SimulatedThread.current();
        Node node = thread.process().node();
        if (node == null || !thread.process().isAlive()) {
            throw error;
        }
        thread.uncaught(error);
        return node;
    }

    /** Passes an error to the handler of a dispatcher's threads. Rethrows it if its thread has to die of it. */
    static void passToHandler(Error error, MessageDispatcher dispatcher) {
        ThreadFactory factory = dispatcher.configurator().prerequisites().threadFactory();
        if (!SimulatedThread.current().isApplicationThread() && factory instanceof MonitorableThreadFactory ofSystem) {
            // The threads of a simulated pool do not come from the factory, and so lack its handler.
            ofSystem.exceptionHandler().uncaughtException(Thread.currentThread(), error);
            return;
        }
        throw error;
    }
}

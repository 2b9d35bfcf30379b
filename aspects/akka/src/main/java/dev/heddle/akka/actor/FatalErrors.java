package dev.heddle.akka.actor;

import akka.dispatch.MessageDispatcher;
import akka.dispatch.MonitorableThreadFactory;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.jvm.SimulatedThread;
import dev.heddle.jvm.UncaughtErrors;
import java.util.concurrent.ThreadFactory;
import scala.util.control.NonFatal;

/**
 * The treatment of errors that Akka does not catch, such as a {@link LinkageError}. They reach the uncaught exception
 * handler of the dispatcher's threads, which terminates the actor system or exits the JVM.
 */
final class FatalErrors {
    private FatalErrors() {}

    /**
     * Handles an error that has escaped from a mailbox or a task. Rethrows it if its thread has to die of it.
     *
     * @param beforeHandler runs if the error is about to reach the handler
     */
    static void handle(MessageDispatcher dispatcher, Error error, Runnable beforeHandler) {
        if (NonFatal.apply(error) || UncaughtErrors.endsSimulation(error)) {
            throw error;
        }
        SimulatedThread thread = SimulatedThread.current();
        Node node = thread.process().node();
        if (node == null || !thread.process().isAlive()) {
            throw error;
        }
        // Akka's handler only cleans up, so the error remains a failure of the node.
        thread.uncaught(error);
        boolean contained = ((ControlledDispatcher) dispatcher).host().tryContainFatalError(node);
        if (contained) {
            return;
        }
        beforeHandler.run();
        ThreadFactory factory = dispatcher.configurator().prerequisites().threadFactory();
        if (!thread.isApplicationThread() && factory instanceof MonitorableThreadFactory ofSystem) {
            // The threads of a simulated pool do not come from the factory, and so lack its handler.
            ofSystem.exceptionHandler().uncaughtException(Thread.currentThread(), error);
            return;
        }
        throw error;
    }
}

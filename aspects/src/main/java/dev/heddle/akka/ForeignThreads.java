package dev.heddle.akka;

import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.UncontrolledBehavior;

/** Detects actions of threads that the engine does not control, because they cannot be replayed. */
final class ForeignThreads {
    private volatile Thread own;
    private volatile UncontrolledBehavior caught;

    ForeignThreads(Thread own) {
        this.own = own;
    }

    /** Sets the engine's thread. */
    void own(Thread thread) {
        own = thread;
    }

    /** Records an action of the calling thread, with the stacks of this thread and of the engine's thread. */
    void caught(String what) {
        Thread culprit = Thread.currentThread();
        UncontrolledBehavior uncontrolled = FailureReports.uncontrolled(
                "thread " + culprit.getName() + ", which Heddle does not control, " + what,
                "run it on getContext().getDispatcher() instead of a thread pool of your own");
        Throwable engine = new IllegalStateException("stack of the engine's thread " + own.getName() + " at that time");
        engine.setStackTrace(own.getStackTrace());
        uncontrolled.culprit().addSuppressed(engine);
        caught = uncontrolled;
    }

    /** Reports the recorded action. Called on the engine's thread. */
    void report(Port port) {
        UncontrolledBehavior uncontrolled = caught;
        if (uncontrolled != null) {
            caught = null;
            port.uncontrolled(uncontrolled);
        }
    }
}

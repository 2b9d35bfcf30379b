package dev.heddle.akka.actor;

/** The interface that a woven {@code MessageDispatcher} implements. */
public interface ControlledDispatcher {
    /** Returns the host whose code was running when the dispatcher was created, or null. */
    ActorHost host();

    DispatcherThreads threads();
}

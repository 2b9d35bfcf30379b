package dev.heddle.akka.timer;

import akka.actor.ActorRef;
import akka.actor.InternalActorRef;
import java.util.function.Supplier;

/**
 * The action that a timer runs when it fires.
 *
 * @param name creates the timer's name in schedules
 * @param receiver the actor to which the body sends a message, or null if the body is a function
 * @param outlivesCancelling true if the timer's message still arrives after a cancellation, because it is already in
 *     the mailbox. False for the timers of a {@code TimerScheduler} or an {@code FSM}, whose messages Akka discards,
 *     and for ask timeouts.
 */
record TimerJob(Runnable body, Supplier<String> name, ActorRef receiver, boolean outlivesCancelling)
        implements Runnable {
    @Override
    public void run() {
        body.run();
    }

    /** Returns true if a periodic timer may end, because its receiver is gone. */
    boolean isReceiverTerminated() {
        return receiver instanceof InternalActorRef actor && actor.isTerminated();
    }
}

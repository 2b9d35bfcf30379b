package dev.heddle.akka.timer;

import akka.actor.ActorRef;
import akka.actor.InternalActorRef;
import dev.heddle.akka.text.Texts;
import java.util.function.Supplier;

/** The action of a timer when it fires. */
interface TimerJob extends Runnable {
    /** Returns the timer's name in schedules. */
    String text();

    /** Returns true if a periodic timer may end, because its receiver is gone. */
    default boolean isReceiverTerminated() {
        return false;
    }

    /**
     * Returns true if the timer's message still arrives after a cancellation, because it is in the mailbox already.
     * Akka discards such a message if its timer came from a {@code TimerScheduler} or an {@code FSM}.
     */
    boolean outlivesCancelling();

    /**
     * A job that sends a message.
     *
     * @param name the object that names the timer, see {@link Texts#timerName}
     */
    record Send(ActorRef receiver, Object message, ActorRef sender, Texts texts, Object name) implements TimerJob {
        Send(ActorRef receiver, Object message, ActorRef sender, Texts texts) {
            this(receiver, message, sender, texts, texts.timerName(message));
        }

        @Override
        public void run() {
            receiver.tell(message, sender);
        }

        @Override
        public String text() {
            return texts.text(name);
        }

        @Override
        public boolean isReceiverTerminated() {
            return receiver instanceof InternalActorRef actor && actor.isTerminated();
        }

        @Override
        public boolean outlivesCancelling() {
            return !Texts.isNumbered(message);
        }
    }

    /**
     * A job that runs a function.
     *
     * @param name creates the timer's name
     * @param outlivesCancelling false for the timers of typed actors and for the timeout of an ask
     */
    record Run(Runnable body, Supplier<String> name, boolean outlivesCancelling) implements TimerJob {
        @Override
        public String text() {
            return name.get();
        }

        @Override
        public void run() {
            body.run();
        }
    }
}

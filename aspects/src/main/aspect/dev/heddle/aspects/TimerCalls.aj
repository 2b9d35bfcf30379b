package dev.heddle.aspects;

import akka.actor.ActorSystemImpl;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import dev.heddle.akka.Advice;
import org.aspectj.lang.annotation.SuppressAjWarnings;

/** Advice on the timers of an actor system. */
public aspect TimerCalls {
    Scheduler around() : execution(Scheduler ActorSystemImpl.createScheduler()) {
        return Advice.current() == null ? proceed() : Advice.scheduler();
    }

    /** Names a typed actor's timer by its key, because the scheduled function has no name. */
    @SuppressAjWarnings("adviceDidNotMatch")
    before(Object key) : execution(* akka.actor.typed..TimerSchedulerImpl.startTimer(..)) && args(key, ..) {
        Advice.timerKey(key);
    }

    /**
     * Disables the recovery timeouts of persistent actors. Any armed timer may fire before a message arrives, so these
     * would fail healthy actors. A failing journal is reported separately.
     */
    @SuppressAjWarnings("adviceDidNotMatch")
    Cancellable around() : call(Cancellable *.schedule*(..))
            && (within(akka.persistence.Eventsourced*) || within(akka.persistence.typed..BehaviorSetup)) {
        return Advice.current() == null ? proceed() : Cancellable.alreadyCancelled();
    }
}

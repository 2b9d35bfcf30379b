package dev.heddle.akka.aspects;

import akka.actor.ActorSystemImpl;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import dev.heddle.akka.persistence.DatabaseAdvice;
import dev.heddle.akka.timer.VirtualScheduler;
import dev.heddle.loading.Advises;

/** Advice on the timers of an actor system. */
public aspect TimerCalls {
    @Advises(value = "akka.actor.ActorSystemImpl", method = "createScheduler")
    Scheduler around(ActorSystemImpl system) : execution(Scheduler ActorSystemImpl.createScheduler()) && this(system) {
        Scheduler virtual = VirtualScheduler.of(system.settings().config());
        return virtual == null ? proceed(system) : virtual;
    }

    /** Names a typed actor's timer by its key, because the scheduled function has no name. */
    @Advises(value = "akka.actor.typed.internal.TimerSchedulerImpl", method = "startTimer")
    before(Object key) : execution(* akka.actor.typed..TimerSchedulerImpl.startTimer(..)) && args(key, ..) {
        VirtualScheduler.nextKey(key);
    }

    /**
     * Disables the recovery timeouts of persistent actors, unless the user has asked for the real journal. In
     * asynchronous timing, any armed timer may fire before a message arrives, so these would fail healthy actors.
     */
    @Advises(value = {"akka.persistence.Eventsourced*", "akka.persistence.typed.internal.BehaviorSetup",
        "akka.persistence.typed.state.internal.BehaviorSetup"}, method = "scheduleOnce")
    Cancellable around() : call(Cancellable *.schedule*(..))
            && (within(akka.persistence.Eventsourced*) || within(akka.persistence.typed..BehaviorSetup)) {
        return DatabaseAdvice.skipsRecoveryTimeout() ? Cancellable.alreadyCancelled() : proceed();
    }
}

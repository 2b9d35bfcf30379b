package dev.heddle.akka.aspects;

import dev.heddle.akka.runtime.AkkaLog;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.loading.Advises;

/** Advice that adds the application's log output to the execution record instead of printing it. */
public aspect LogCalls {
    /** Records the events of the standard output logger, which is the only logger in a system under test. */
    @Advises(value = "akka.event.Logging$StdOutLogger", method = "print")
    void around(Object event) : execution(void akka.event.Logging.StdOutLogger.print(Object))
            && within(akka.event.Logging.StdOutLogger) && this(akka.event.Logging.StandardOutLogger) && args(event) {
        if (!AkkaLog.takes(event)) {
            proceed(event);
        }
    }

    /**
     * Replaces an exception whose methods throw when it is logged. Otherwise the supervisor would fail too, and hide
     * the first failure.
     */
    @Advises(value = "akka.actor.SupervisorStrategy", method = "logFailure")
    void around(Throwable cause) : execution(void akka.actor.SupervisorStrategy.logFailure(..))
            && within(akka.actor.SupervisorStrategy) && args(*, *, cause, *) {
        proceed(UnreadableException.unlessReadable(cause));
    }
}

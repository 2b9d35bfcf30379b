package dev.heddle.aspects;

import dev.heddle.akka.runtime.AkkaLog;
import dev.heddle.akka.runtime.Slf4jLoggers;
import dev.heddle.harness.invariant.UnreadableException;
import dev.heddle.loading.Advises;

/** Advice that adds the application's log to the record of the execution instead of printing it. */
public aspect LogCalls {
    /** Records the events of the standard output logger, which is the only logger of a system under test. */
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

    /** All loggers of SLF4J come from here. The application's own backend starts only for existing tests. */
    @Advises(value = "org.slf4j.LoggerFactory", method = "getILoggerFactory")
    Object around() : execution(* org.slf4j.LoggerFactory.getILoggerFactory()) {
        return Slf4jLoggers.usesBackend()
                ? proceed()
                : Slf4jLoggers.factory(thisJoinPointStaticPart.getSignature().getDeclaringType());
    }

    /** SLF4J 2 also asks the backend for markers and the diagnostic context. */
    @Advises(value = "org.slf4j.LoggerFactory", method = "getProvider",
            ifPresent = "org.slf4j.spi.SLF4JServiceProvider")
    Object around() : execution(* org.slf4j.LoggerFactory.getProvider()) {
        return Slf4jLoggers.usesBackend()
                ? proceed()
                : Slf4jLoggers.provider(thisJoinPointStaticPart.getSignature().getDeclaringType());
    }
}

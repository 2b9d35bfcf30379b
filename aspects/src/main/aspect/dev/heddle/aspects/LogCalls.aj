package dev.heddle.aspects;

import dev.heddle.akka.AkkaLog;
import dev.heddle.akka.Slf4jLoggers;
import dev.heddle.harness.invariant.UnreadableException;
import org.aspectj.lang.annotation.SuppressAjWarnings;

/** Advice that adds the application's log to the record of the execution instead of printing it. */
public aspect LogCalls {
    /** Actor systems under test have no other logger. */
    void around(Object event) : execution(void akka.event.Logging.StdOutLogger.print(Object))
            && within(akka.event.Logging.StdOutLogger) && this(akka.event.Logging.StandardOutLogger) && args(event) {
        if (!AkkaLog.takes(event)) {
            proceed(event);
        }
    }

    /** A supervisor reads the exception to log it. If that throws, the supervisor fails and hides the first failure. */
    void around(Throwable cause) : execution(void akka.actor.SupervisorStrategy.logFailure(..))
            && within(akka.actor.SupervisorStrategy) && args(*, *, cause, *) {
        proceed(UnreadableException.unlessReadable(cause));
    }

    /** All loggers of SLF4J come from here; the application's own backend never starts. */
    @SuppressAjWarnings("adviceDidNotMatch")
    Object around() : execution(* org.slf4j.LoggerFactory.getILoggerFactory()) {
        return Slf4jLoggers.factory(thisJoinPointStaticPart.getSignature().getDeclaringType());
    }

    /** SLF4J 2 also asks the backend for markers and the diagnostic context. */
    @SuppressAjWarnings("adviceDidNotMatch")
    Object around() : execution(* org.slf4j.LoggerFactory.getProvider()) {
        return Slf4jLoggers.provider(thisJoinPointStaticPart.getSignature().getDeclaringType());
    }
}

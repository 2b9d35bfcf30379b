package dev.heddle.akka.runtime;

import akka.event.Logging;
import akka.event.Logging.Error;
import akka.event.Logging.LogEvent;
import akka.event.Logging.LogEventWithCause;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.log.ApplicationLog;
import dev.heddle.jvm.thread.Carrier;

/** The bridge from Akka's log events to the execution log. */
public final class AkkaLog {
    private static final String[] LEVELS = {"OFF", "ERROR", "WARN", "INFO", "DEBUG"};

    private AkkaLog() {}

    /** Adds an event to the log of the running execution; returns false if there is none. */
    public static boolean takes(Object event) {
        ApplicationLog log = ApplicationLog.current();
        boolean isProblem = event instanceof Error || event instanceof Logging.Warning;
        if (log != null && event instanceof LogEvent logged && (log.recording() || isProblem)) {
            Throwable cause = event instanceof LogEventWithCause problem && hasCause(problem) ? problem.cause() : null;
            log.add(LEVELS[logged.level()], Carrier.withoutEffect(() -> ObjectText.of(logged.message())), cause);
        }
        return log != null;
    }

    private static boolean hasCause(LogEventWithCause event) {
        return event.cause() != Logging.noCause();
    }
}

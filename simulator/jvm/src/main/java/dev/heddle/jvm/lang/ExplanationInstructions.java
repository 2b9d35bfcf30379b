package dev.heddle.jvm.lang;

import dev.heddle.harness.world.log.LoggedCalls;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.SimulatedThread;
import java.util.Arrays;

/** The methods that rewritten code invokes only for the sake of explanations. */
public final class ExplanationInstructions {
    private ExplanationInstructions() {}

    /** Called with a logger's answer to whether the level DEBUG is enabled. Returns the answer for the caller. */
    public static boolean isDebugEnabled(boolean isEnabled) {
        return isEnabled || (LoggedCalls.capturers != 0 && capturedCalls() != null);
    }

    /** Like {@link #isDebugEnabled}, for any level. */
    public static boolean isLevelEnabled(Object level, boolean isEnabled) {
        return isEnabled || (isDebugEnabled(false) && LogMessage.levelOf(level).isPresent());
    }

    /**
     * Called before a call to a logger. Arguments that the method does not have are null.
     *
     * @param method the name of the logger's method
     */
    public static void log(Object logger, Object first, Object second, Object third, Object fourth, Object fifth,
            Object sixth, String method, String location) {
        LoggedCalls calls = LoggedCalls.capturers == 0 ? null : capturedCalls();
        if (calls != null) {
            new LogMessage(method, Arrays.asList(first, second, third, fourth, fifth, sixth)).addTo(calls, location);
        }
    }

    /** An initializer sees the normal level, because other executions may share what it remembers. */
    private static LoggedCalls capturedCalls() {
        Carrier carrier = Carrier.current();
        return carrier == null || carrier.outlivesExecution() ? null : LoggedCalls.current();
    }

    /** Called before an access to a field that an explanation has marked. */
    public static void useField(String field, boolean writes) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null && thread.owner() != null) {
            SimulatedProcess.of(thread).jvm().heap().use(field, writes, thread.owner().name());
        }
    }

    /** Called when an exception is created, once an explanation has marked any field. */
    public static void createException(Throwable created) {
        SimulatedThread thread = SimulatedThread.current();
        if (thread != null) {
            SimulatedProcess.of(thread).jvm().heap().created(created);
        }
    }
}
